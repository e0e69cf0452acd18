# A PostgreSQL in three zones with the six databases. setup/secrets makes the Secrets of its roles.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: postgres
spec:
  imageName: ghcr.io/cloudnative-pg/postgresql:18.6-standard-trixie
  instances: 3
  primaryUpdateStrategy: unsupervised
  primaryUpdateMethod: switchover
  bootstrap:
    # The default locale is C, which the services reject. The six databases inherit these settings.
    initdb: {encoding: UTF8, localeCType: C.UTF-8, localeCollate: C.UTF-8}
  managed:
    roles:
      - {name: users, login: true, passwordSecret: {name: postgres-users}}
      - {name: products, login: true, passwordSecret: {name: postgres-products}}
      - {name: orders, login: true, passwordSecret: {name: postgres-orders}}
      - {name: coupons, login: true, passwordSecret: {name: postgres-coupons}}
      - {name: orchestrator, login: true, passwordSecret: {name: postgres-orchestrator}}
      - {name: notifications, login: true, passwordSecret: {name: postgres-notifications}}
  storage: {size: 200Gi}
  walStorage: {size: 20Gi}
  # One instance in each zone: after the loss of a zone two remain, enough for commits.
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: topology.kubernetes.io/zone
  postgresql:
    # A commit waits for one of the two replicas. If that one is lost together with the primary, `failoverQuorum` keeps the
    # other one, which may lack the commit, from being promoted.
    synchronous: {method: any, number: 1, dataDurability: required, failoverQuorum: true}
    # A role connects only with TLS, and only to its own database.
    pg_hba: [hostnossl all all all reject, hostssl sameuser all all scram-sha-256, host all all all reject]
    parameters:
      # Each instance opens up to 9 connections. This is enough for the `maxReplicas` of all services,
      # and for the additional instances of a rollout.
      max_connections: "500"
      shared_buffers: 1GB
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: backups}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: users}
spec: {name: users, owner: users, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: products}
spec: {name: products, owner: products, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: orders}
spec: {name: orders, owner: orders, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: coupons}
spec: {name: coupons, owner: coupons, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: orchestrator}
spec: {name: orchestrator, owner: orchestrator, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: {name: notifications}
spec: {name: notifications, owner: notifications, cluster: {name: postgres}}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: postgres
spec:
  immediate: true
  backupOwnerReference: self
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
  # The schedule is in UTC, and begins with the seconds.
  schedule: "0 0 18 * * *"
  cluster: {name: postgres}
---
# Object store for backups and the write-ahead log: point-in-time recovery for the last 30 days.
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: backups
spec:
  retentionPolicy: 30d
  configuration:
    destinationPath: s3://winemall-backups/
    s3Credentials:
      accessKeyId: {name: backups, key: access-key}
      secretAccessKey: {name: backups, key: secret-key}
    wal: {compression: gzip, maxParallel: 4}
    data: {compression: gzip}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: postgres
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: postgres}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 5432}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/part-of: winemall}
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: NotIn, values: [gateway, simulators, test]}
    # The instances replicate, and they and the operator check each instance's status.
    - ports: [{port: 5432}, {port: 8000}]
      from:
        - podSelector: {matchLabels: {cnpg.io/cluster: postgres}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cnpg-system}}
    - ports: [{port: 9187}]
      from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
