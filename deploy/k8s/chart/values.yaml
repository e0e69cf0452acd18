# A trial has its own PostgreSQL, Kafka, Valkey and secrets, the simulators, and one instance of each
# service. It needs no other value, and uninstalling it deletes its data.
trial: false
# Simulates payments, the age check, email and the supplier in a shop that uses your servers.
simulators: false

image:
  # Your registry. The name of a service is appended.
  repository: localhost/winemall
  # The default is the chart's appVersion.
  tag: ""
  pullSecrets: []

# Any setting of docs/reference/settings.md but a secret, under the name of its variable. All services get them.
settings:
  LOGGING_STRUCTURED_FORMAT_CONSOLE: ecs
  WINEMALL_AUDIT_SCHEDULE_INTERVAL: 15m
  # Ballots are drawn with the public beacon drand, so order-service may connect to port 443.
  WINEMALL_BEACON_ENABLED: "true"

# The existing Secret with the shop's own secrets and those of its providers. Its keys are the names
# of the variables, and each service gets only those that it needs.
secret: winemall

# For the three servers:
# - {service} stands for the name of a service, and {database} for the name of its database.
# - `password` and `ca` name a key of an existing Secret. Without a `ca`, the public CAs are trusted.
# - The network policies allow the ports of `address` and `otherPorts`. They allow them to `peers`,
#   which are written as in a NetworkPolicy, or to any address if there are none.
postgres:
  # The host:port of the primary.
  address: ""
  user: "{database}"
  password: {secret: "postgres-{database}", key: password}
  tls: true
  ca: {secret: "", key: ca.crt}
  peers: []

kafka:
  # One host:port, or several with commas between them.
  address: ""
  # SCRAM-SHA-512, SCRAM-SHA-256, PLAIN, certificate or none.
  authentication: SCRAM-SHA-512
  user: "{service}"
  password: {secret: "kafka-{service}", key: password}
  certificate: {secret: "kafka-{service}", key: user.crt, privateKey: user.key}
  tls: true
  ca: {secret: "", key: ca.crt}
  # The ports that the brokers advertise, if `address` lacks them.
  otherPorts: []
  peers: []
  topics:
    # Whether the services create missing topics, and with how many partitions. That needs a permission
    # which files/acls.txt does not grant. Strimzi and setup/kafka follow files/topics.txt instead.
    create: true
    partitions: 12
    replicas: 3

redis:
  # standalone, sentinel or cluster.
  mode: standalone
  # The host:port of the server, or those of the sentinels or of some nodes with commas between them.
  address: ""
  user: ""
  # Leave `secret` empty for a server without a password.
  password: {secret: redis, key: password}
  sentinel:
    master: mymaster
    user: ""
    password: {secret: "", key: password}
  tls: true
  ca: {secret: "", key: ca.crt}
  # The ports of the servers that the sentinels or the nodes announce, if `address` lacks them.
  otherPorts: [6379]
  peers: []

# The number of instances of each service. With KEDA it is the minimum.
replicas: 2

# Each service can also have its own `replicas` and `settings`, `serviceAccountAnnotations`, and
# `egress` with more rules for its NetworkPolicy. `scaling` applies with KEDA only: around a release, a
# service has `releaseReplicas` instances, or one for each `customersPerReplica` if those are more.
services:
  gateway:
    # This memory is enough for the 15,000 open pages that one instance accepts.
    resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 1Gi}}
    scaling: {maxReplicas: 12, releaseReplicas: 3, customersPerReplica: 7500}
  user-service:
    resources: {requests: {cpu: 50m, memory: 448Mi}, limits: {memory: 640Mi}}
    scaling: {maxReplicas: 6, releaseReplicas: 3, customersPerReplica: 15000}
  product-service:
    resources: {requests: {cpu: 50m, memory: 512Mi}, limits: {memory: 768Mi}}
    scaling: {maxReplicas: 6, releaseReplicas: 3}
  order-service:
    resources: {requests: {cpu: 100m, memory: 640Mi}, limits: {memory: 896Mi}}
    scaling: {maxReplicas: 12, releaseReplicas: 3, customersPerReplica: 15000}
  coupon-service:
    resources: {requests: {cpu: 50m, memory: 640Mi}, limits: {memory: 896Mi}}
    scaling: {maxReplicas: 6}
  order-orchestrator:
    resources: {requests: {cpu: 50m, memory: 512Mi}, limits: {memory: 768Mi}}
    scaling: {maxReplicas: 6, releaseReplicas: 3}
  notification-service:
    resources: {requests: {cpu: 50m, memory: 448Mi}, limits: {memory: 640Mi}}
    scaling: {maxReplicas: 6}

migrations:
  # A Job requests little CPU, because the new instances already hold theirs while they wait for it.
  resources: {requests: {cpu: 20m, memory: 384Mi}, limits: {memory: 512Mi}}

pods:
  nodeSelector: {}
  tolerations: []
  # The remaining values apply only to the seven services and their migrations.
  annotations: {}
  # With true, an instance stays Pending rather than make the zones uneven.
  requireZones: false
  # These provide the files that settings name, such as the CA of an email server.
  volumes: []
  volumeMounts: []

networkPolicy:
  enabled: true
  # The peers that may connect to the gateway, besides Envoy Gateway. With neither, any address may.
  proxies: []

# Serves the shop at the host of WINEMALL_SHOP_URL.
envoyGateway:
  enabled: false
  className: envoy
  # The namespace in which the proxies run.
  namespace: envoy-gateway-system
  certificateSecret: shop-certificate
  # The annotations of the Gateway, such as cert-manager.io/cluster-issuer.
  annotations: {}
  # The annotations of the proxies' Service, which configure your load balancer.
  serviceAnnotations: {}
  replicas: 2
  # The connections and requests of one proxy to all gateways together. Each open page takes one.
  connectionsMax: 30000
  resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 3Gi}}

# Adds PodMonitors and alerts for the Prometheus operator, and dashboards for Grafana's sidecar.
prometheus:
  enabled: false
  namespace: monitoring
  # The labels by which your Prometheus selects PodMonitors and rules.
  labels: {}
  # Required: the address of docs/operations/runbook.md, to which alerts link. A published chart links to its release.
  runbookUrl: ""
  # Adds alerts on the backups, disks, certificates and rollouts of examples/cloudnative-pg.yaml and strimzi.yaml.
  platformAlerts: false

# Adds instances before a release and under load. It needs `prometheus`.
keda:
  enabled: false
  prometheusUrl: http://prometheus-operated.monitoring.svc:9090

# Adds the topics and users for a Kafka that Strimzi runs in the same namespace.
strimzi:
  enabled: false
  cluster: winemall

trialImages:
  postgres: postgres:18.6
  kafka: apache/kafka:4.4.0
  valkey: valkey/valkey:9.1.2
  # The default follows `image`. With an image of their own, an upgrade does not restart the simulators.
  simulators: ""
