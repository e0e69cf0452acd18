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
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: winemall
  labels: {{ toJson $shop.prometheus.labels }}
spec:
  {{- .Files.Get "files/monitoring/alerts.yaml" | required "files/monitoring has to be a link to deploy/monitoring." | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: dashboards
  labels: {grafana_dashboard: "1"}
data:
  {{- (.Files.Glob "files/monitoring/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
