# With `trial: true`, these values replace the given ones.
simulators: true
replicas: 1
postgres:
  address: postgres:5432
  tls: false
  peers:
    - podSelector: {matchLabels: {app.kubernetes.io/name: postgres, app.kubernetes.io/component: trial}}
kafka:
  address: kafka:9092
  authentication: none
  tls: false
  topics: {partitions: 4, replicas: 1}
  peers:
    - podSelector: {matchLabels: {app.kubernetes.io/name: kafka, app.kubernetes.io/component: trial}}
redis:
  address: valkey:6379
  tls: false
  peers:
    - podSelector: {matchLabels: {app.kubernetes.io/name: valkey, app.kubernetes.io/component: trial}}
