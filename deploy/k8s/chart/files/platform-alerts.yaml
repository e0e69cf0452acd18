# Alerts about the platform of ../../examples. Those about the shop, and the conventions, are in monitoring/alerts.yaml.
# These rules work only through the chart, which narrows them to its namespace.
groups:
  # A job is a PostgreSQL cluster. Replicas report 0 for metrics of the primary, hence `max`.
  - name: databases
    rules:
      - alert: DatabaseBackupMissing
        # Backups run daily.
        expr: >-
          max by (namespace, job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace=~".*"})
          < time() - 26 * 3600
          or max by (namespace, job) (barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{namespace=~".*"})
          > max by (namespace, job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace=~".*"})
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The last backup of the database {{ $labels.job }} failed, or is more than a day old"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
      - alert: DatabaseLogNotArchived
        # Until it is archived it uses disk space.
        expr: >-
          max by (namespace, job) (cnpg_pg_stat_archiver_last_failed_time{namespace=~".*"})
          > max by (namespace, job) (cnpg_pg_stat_archiver_last_archived_time{namespace=~".*"})
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "WAL archiving is failing for database {{ $labels.job }}"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
      - alert: DatabaseReplicaMissing
        # Commits wait for one of two replicas: without both no data can be written.
        expr: max by (namespace, job) (cnpg_pg_replication_streaming_replicas{namespace=~".*"}) < 2
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The database {{ $labels.job }} has {{ $value }} of its 2 replicas"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
      - alert: DatabaseReplicaLagging
        # Before it can take over, it has to apply the log it received.
        expr: max by (namespace, job, pod) (cnpg_pg_replication_lag{namespace=~".*"}) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its primary"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
  - name: disks
    rules:
      - alert: DiskNearlyFull
        # PostgreSQL and Kafka stop when it is full.
        expr: >-
          kubelet_volume_stats_available_bytes{namespace=~".*"}
          / kubelet_volume_stats_capacity_bytes{namespace=~".*"} < 0.15
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of volume {{ $labels.persistentvolumeclaim }} is free"
          runbook_url: https://docs.example.com/runbook#low-disk-space
  - name: pods
    rules:
      - alert: PodNotReady
        # A pod that is not scheduled reports no readiness at all.
        expr: >-
          max by (namespace, pod) (kube_pod_info{namespace=~".*", pod=~"(winemall-(brokers|controllers)|valkey)-.+"})
          unless max by (namespace, pod) (kube_pod_status_ready{namespace=~".*", condition="true"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} is not ready"
          runbook_url: https://docs.example.com/runbook#kafka-or-valkey-pod-not-ready
  - name: releases
    rules:
      - alert: JobFailed
        # Kubernetes retries it for more than an hour before it counts as failed.
        expr: >-
          max by (namespace, job_name) (kube_job_status_failed{namespace=~".*"}) > 0
          unless max by (namespace, job_name) (kube_job_status_succeeded{namespace=~".*"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Job {{ $labels.job_name }} is failing"
          runbook_url: https://docs.example.com/runbook#stuck-rollout
      - alert: RolloutStuck
        # Set by Kubernetes when no instance becomes ready for ten minutes.
        expr: >-
          max by (namespace, deployment)
          (kube_deployment_status_condition{namespace=~".*", condition="Progressing", status="false"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Rollout of {{ $labels.deployment }} is stuck: new pods are not ready"
          runbook_url: https://docs.example.com/runbook#stuck-rollout
  - name: certificates
    rules:
      - alert: KafkaCertificateExpiring
        # Strimzi renews them 30 days before.
        expr: >-
          min by (namespace, type) (strimzi_certificate_expiration_timestamp_ms{namespace=~".*"}) / 1000 - time()
          < 25 * 86400
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: "Kafka's {{ $labels.type }} expires in {{ $value | humanizeDuration }} and has not been renewed"
          runbook_url: https://docs.example.com/runbook#kafka-certificates-expiring
      - alert: KafkaCertificateNotReloaded
        # They are valid for 365 days, as are the services' own, and read at start only.
        expr: >-
          min by (namespace, service) (process_start_time_seconds{namespace=~".*", job=~"winemall/.+", service!="gateway"})
          < on (namespace) group_left ()
          max by (namespace) (strimzi_certificate_expiration_timestamp_ms{namespace=~".*"}) / 1000 - 365 * 86400
        for: 1d
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.service }} has not loaded the renewed certificates"
          runbook_url: https://docs.example.com/runbook#kafka-certificates-expiring
  - name: watching
    rules:
      - alert: PlatformMetricsMissing
        # Without these metrics the alerts above cannot fire.
        expr: >-
          absent(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace=~".*"})
          or absent(kubelet_volume_stats_available_bytes{namespace=~".*"})
          or absent(strimzi_certificate_expiration_timestamp_ms{namespace=~".*"})
          or absent(kube_pod_status_ready{namespace=~".*"})
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: "Backup, disk, certificate or pod metrics are missing"
          runbook_url: https://docs.example.com/runbook#platform-metrics-missing
