# Alerts about the platform. Those about the shop, and the meaning of the severities, are in
# ../../monitoring/alerts.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: platform
spec:
  groups:
    # A job is a PostgreSQL cluster. Replicas report 0 for metrics of the primary, hence `max`.
    - name: databases
      rules:
        - alert: DatabaseBackupMissing
          # Backups run daily.
          expr: >-
            max by (job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
            < time() - 26 * 3600
            or max by (job) (barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{namespace="winemall"})
            > max by (job) (barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "The last backup of the database {{ $labels.job }} failed, or is more than a day old"
            runbook_url: docs/operations/runbook.md#backup-or-replication-failure
        - alert: DatabaseLogNotArchived
          # Until it is archived it uses disk space.
          expr: >-
            max by (job) (cnpg_pg_stat_archiver_last_failed_time{namespace="winemall"})
            > max by (job) (cnpg_pg_stat_archiver_last_archived_time{namespace="winemall"})
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "WAL archiving is failing for database {{ $labels.job }}"
            runbook_url: docs/operations/runbook.md#backup-or-replication-failure
        - alert: DatabaseReplicaMissing
          # Commits wait for one of two replicas: without both no data can be written.
          expr: max by (job) (cnpg_pg_replication_streaming_replicas{namespace="winemall"}) < 2
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The database {{ $labels.job }} has {{ $value }} of its 2 replicas"
            runbook_url: docs/operations/runbook.md#backup-or-replication-failure
        - alert: DatabaseReplicaLagging
          # Before it can take over, it has to apply the log it received.
          expr: max by (job, pod) (cnpg_pg_replication_lag{namespace="winemall"}) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} is {{ $value | humanizeDuration }} behind its primary"
            runbook_url: docs/operations/runbook.md#backup-or-replication-failure
    - name: disks
      rules:
        - alert: DiskNearlyFull
          # PostgreSQL and Kafka stop when it is full.
          expr: >-
            kubelet_volume_stats_available_bytes{namespace="winemall"}
            / kubelet_volume_stats_capacity_bytes{namespace="winemall"} < 0.15
          for: 5m
          labels:
            severity: page
          annotations:
            summary: "Only {{ $value | humanizePercentage }} of volume {{ $labels.persistentvolumeclaim }} is free"
            runbook_url: docs/operations/runbook.md#low-disk-space
    - name: pods
      rules:
        - alert: PodNotReady
          # A pod that is not scheduled reports no readiness at all.
          expr: >-
            max by (pod) (kube_pod_info{namespace="winemall", pod=~"(winemall-(brokers|controllers)|valkey)-.+"})
            unless max by (pod) (kube_pod_status_ready{namespace="winemall", condition="true"}) == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} is not ready"
            runbook_url: docs/operations/runbook.md#kafka-or-valkey-pod-not-ready
    - name: releases
      rules:
        - alert: JobFailed
          # Kubernetes retries it for more than an hour before it counts as failed.
          expr: >-
            max by (job_name) (kube_job_status_failed{namespace="winemall"}) > 0
            unless max by (job_name) (kube_job_status_succeeded{namespace="winemall"}) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "Job {{ $labels.job_name }} is failing"
            runbook_url: docs/operations/runbook.md#stuck-rollout
        - alert: RolloutStuck
          # Set by Kubernetes when no instance becomes ready for ten minutes.
          expr: >-
            max by (deployment)
            (kube_deployment_status_condition{namespace="winemall", condition="Progressing", status="false"}) == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Rollout of {{ $labels.deployment }} is stuck: new pods are not ready"
            runbook_url: docs/operations/runbook.md#stuck-rollout
    - name: certificates
      rules:
        - alert: KafkaCertificateExpiring
          # Strimzi renews them 30 days before.
          expr: >-
            min by (type) (strimzi_certificate_expiration_timestamp_ms{cluster="winemall"}) / 1000 - time()
            < 25 * 86400
          for: 1h
          labels:
            severity: ticket
          annotations:
            summary: "Kafka's {{ $labels.type }} expires in {{ $value | humanizeDuration }} and has not been renewed"
            runbook_url: docs/operations/runbook.md#kafka-certificates-expiring
        - alert: KafkaCertificateNotReloaded
          # They are valid for 365 days, as are the services' own, and read at start only.
          expr: >-
            min by (service) (process_start_time_seconds{namespace="winemall", service!="gateway"})
            < scalar(max(strimzi_certificate_expiration_timestamp_ms{cluster="winemall"})) / 1000 - 365 * 86400
          for: 1d
          labels:
            severity: ticket
          annotations:
            summary: "{{ $labels.service }} has not loaded the renewed certificates"
            runbook_url: docs/operations/runbook.md#kafka-certificates-expiring
    - name: watching
      rules:
        - alert: PlatformMetricsMissing
          # Without these metrics the alerts above cannot fire.
          expr: >-
            absent(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="winemall"})
            or absent(kubelet_volume_stats_available_bytes{namespace="winemall"})
            or absent(strimzi_certificate_expiration_timestamp_ms{cluster="winemall"})
            or absent(kube_pod_status_ready{namespace="winemall"})
          for: 30m
          labels:
            severity: ticket
          annotations:
            summary: "Backup, disk, certificate or pod metrics are missing"
            runbook_url: docs/operations/runbook.md#platform-metrics-missing
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: databases
spec:
  jobLabel: cnpg.io/cluster
  selector:
    matchLabels: {cnpg.io/podRole: instance}
  podMetricsEndpoints:
    - {port: metrics, interval: 30s}
---
# Strimzi's cluster operator reports the expiry of Kafka's certificates.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: strimzi
spec:
  # Otherwise the job would be named like a service.
  jobLabel: strimzi.io/kind
  namespaceSelector: {any: true}
  selector:
    matchLabels: {strimzi.io/kind: cluster-operator}
  podMetricsEndpoints:
    - {port: http, interval: 1m}
