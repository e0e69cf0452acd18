{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.keda.enabled }}
{{- $here := printf "namespace=%q" .Release.Namespace }}
{{- range $shop.services }}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ .name }}
spec:
  scaleTargetRef: {name: {{ .name }}}
  minReplicaCount: {{ .replicas }}
  maxReplicaCount: {{ max .replicas .scaling.maxReplicas }}
  # Without metrics a release may be near, so the service grows to that size and does not shrink.
  fallback: {failureThreshold: 3, replicas: {{ max .replicas .scaling.releaseReplicas }}, behavior: currentReplicasIfHigher}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        # A service shrinks slowly, because each removed instance causes a rebalance.
        scaleDown:
          stabilizationWindowSeconds: 300
          policies:
            - {type: Pods, value: 1, periodSeconds: 60}
  triggers:
    {{- with .scaling.releaseReplicas }}
    - {{ include "winemall.trigger" (list $shop 1 (printf "clamp_max(max(max_over_time(winemall_peak_releases{%s}[5m])), 1) * %v" $here .)) }}
    {{- end }}
    {{- with .scaling.customersPerReplica }}
    - {{ include "winemall.trigger" (list $shop . (printf "max(max_over_time(winemall_peak_customers{%s}[5m]))" $here)) }}
    {{- end }}
    {{- if eq .name "gateway" }}
    - {{ include "winemall.trigger" (list $shop 400 (printf "sum(rate(http_server_requests_seconds_count{%s, service=%q}[1m]))" $here .name)) }}
    # Waiting buyers send no requests. Each gateway keeps room for the pages of one that fails.
    - {{ include "winemall.trigger" (list $shop 7500 (printf "sum(winemall_live_connections{%s})" $here)) }}
    {{- else }}
    # A consumer that has fetched nothing reports no lag, or NaN.
    - {{ include "winemall.trigger" (list $shop 1000 (printf "sum(kafka_consumer_fetch_manager_records_lag{%s, service=%q} >= 0) or vector(0)" $here .name)) }}
    {{- end }}
    {{- if eq .name "user-service" }}
    # Hashing passwords uses the processor and causes no lag.
    - {type: cpu, metricType: AverageValue, metadata: {value: 700m}}
    {{- end }}
{{- end }}
{{- end }}

{{- /*
Takes a list of $shop, the value for one instance, and a query. A missing value is an error, so that
the fallback applies.
*/}}
{{- define "winemall.trigger" -}}
{type: prometheus, metadata: {query: {{ last . | squote }}, threshold: "{{ index . 1 | int }}", ignoreNullValues: "false", serverAddress: {{ quote (first .).keda.prometheusUrl }}}}
{{- end }}
