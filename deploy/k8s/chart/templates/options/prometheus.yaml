{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.prometheus.enabled }}
{{- range $shop.services }}
---
# A ServiceMonitor would overwrite the label "service" of the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .name }}
  labels: {{ toJson $shop.prometheus.labels }}
spec:
  selector:
    matchLabels: {{ include "winemall.labels" (list .name "service") }}
  podMetricsEndpoints:
    - port: {{ if .metricsPort }}metrics{{ else }}http{{ end }}
      path: /actuator/prometheus
      interval: 15s
      scrapeTimeout: 5s
      # The alerts expect this name of the job in any namespace.
      relabelings:
        - {action: replace, targetLabel: job, replacement: winemall/{{ .name }}}
{{- end }}
{{- $rules := dict "winemall" "files/monitoring/alerts.yaml" }}
{{- if $shop.prometheus.platformAlerts }}
{{- $_ := set $rules "platform" "files/platform-alerts.yaml" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: databases
  labels: {{ toJson $shop.prometheus.labels }}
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
  labels: {{ toJson $shop.prometheus.labels }}
spec:
  # Otherwise the job would be named like a service.
  jobLabel: strimzi.io/kind
  namespaceSelector: {any: true}
  selector:
    matchLabels: {strimzi.io/kind: cluster-operator}
  podMetricsEndpoints:
    - port: http
      interval: 1m
      # One operator serves all shops, so each shop keeps its own series under its own namespace.
      relabelings:
        - {action: replace, targetLabel: namespace, replacement: {{ quote .Release.Namespace }}}
      metricRelabelings:
        - {action: keep, sourceLabels: [resource_namespace, cluster], regex: "{{ .Release.Namespace }};{{ $shop.strimzi.cluster }}"}
{{- end }}
{{- $runbook := $shop.prometheus.runbookUrl | required "Alerts link to the runbook. Set prometheus.runbookUrl to the address at which you read docs/operations/runbook.md." }}
{{- range $name, $file := $rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson $shop.prometheus.labels }}
spec:
  {{- /* Prometheus evaluates a rule on all namespaces, so two installations would otherwise raise each alert twice. */}}
  {{- $.Files.Get $file | required "files/monitoring has to be a link to deploy/monitoring."
    | replace `namespace=~".*"` (printf "namespace=%q" $.Release.Namespace)
    | replace "https://docs.example.com/runbook" $runbook
    | nindent 2 }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: dashboards
  labels: {grafana_dashboard: "1"}
data:
  {{- (.Files.Glob "files/monitoring/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
