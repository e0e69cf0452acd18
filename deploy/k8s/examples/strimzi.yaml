# A Kafka in three zones. The chart adds its topics and users (values-operators.yaml).
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: controllers
  labels: {strimzi.io/cluster: winemall}
spec:
  replicas: 3
  roles: [controller]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 10Gi, kraftMetadata: shared}
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: brokers
  labels: {strimzi.io/cluster: winemall}
spec:
  replicas: 3
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 200Gi, kraftMetadata: shared}
  resources:
    requests: {cpu: 500m, memory: 3Gi}
    limits: {memory: 3Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: winemall
spec:
  kafka:
    version: 4.3.0
    # Each zone has a replica of each message.
    rack: {type: topology-label, topologyKey: topology.kubernetes.io/zone}
    listeners:
      - name: clients
        port: 9093
        type: internal
        tls: true
        authentication: {type: tls}
        networkPolicyPeers:
          - podSelector:
              matchLabels: {app.kubernetes.io/component: service}
              matchExpressions:
                - key: app.kubernetes.io/name
                  operator: In
                  values:
                    - user-service
                    - product-service
                    - order-service
                    - coupon-service
                    - order-orchestrator
                    - notification-service
    authorization: {type: simple}
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      # A replica without all acknowledged messages must not become leader.
      unclean.leader.election.enable: false
      # Enough for an outage of a consumer over a long weekend. An order takes 4 kB on each broker's disk.
      log.retention.hours: 72
    template:
      pod:
        terminationGracePeriodSeconds: 120
        topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/name: winemall-kafka}
            matchLabelKeys: [strimzi.io/pool-name]
      kafkaContainer:
        env:
          - name: KAFKA_OPTS
            value: -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError -XX:-CreateCoredumpOnCrash
      podDisruptionBudget: {maxUnavailable: 1}
  entityOperator:
    topicOperator:
      resources:
        requests: {cpu: 100m, memory: 384Mi}
        limits: {memory: 384Mi}
    userOperator:
      # The chart expects the credentials of a service in the Secret kafka-<service>.
      secretPrefix: kafka-
      resources:
        requests: {cpu: 100m, memory: 384Mi}
        limits: {memory: 384Mi}
