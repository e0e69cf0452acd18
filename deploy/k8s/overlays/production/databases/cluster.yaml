# Common part of all PostgreSQL clusters.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: any
spec:
  imageName: ghcr.io/cloudnative-pg/postgresql:18-standard-trixie
  instances: 3
  primaryUpdateStrategy: unsupervised
  primaryUpdateMethod: switchover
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
    # Refuses connections without TLS.
    pg_hba: [hostnossl all all all reject]
    parameters:
      # Pools of 8 connections for twelve instances, the highest `maxReplicaCount` in ../scaling.yaml,
      # and for additional ones during a rollout.
      max_connections: "150"
      shared_buffers: 1GB
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: backups}
