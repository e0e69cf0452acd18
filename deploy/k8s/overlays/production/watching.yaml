# A PodMonitor, because a ServiceMonitor would overwrite the label "service" of the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: services
spec:
  selector:
    matchLabels: {app.kubernetes.io/component: service}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: NotIn, values: [gateway]}
  podMetricsEndpoints:
    - port: http
      path: /actuator/prometheus
      interval: 15s
      scrapeTimeout: 5s
      # One job for each service, so that alerts can name a missing one.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          targetLabel: job
          replacement: winemall/$1
---
# The gateway's usual port is public, so its metrics have another one.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gateway
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: gateway, app.kubernetes.io/component: service}
  podMetricsEndpoints:
    - port: metrics
      path: /actuator/prometheus
      interval: 15s
      scrapeTimeout: 5s
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          targetLabel: job
          replacement: winemall/$1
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
