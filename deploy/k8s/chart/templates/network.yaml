{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.networkPolicy.enabled }}
# Denies the chart's pods all connections that no other policy allows. Other pods in the namespace,
# such as a proxy or those of an operator, are not affected.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: winemall
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/part-of: winemall}
  policyTypes: [Ingress, Egress]
  egress:
    # DNS is allowed to any address, because the server may be a cache on the node.
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
{{- range $name, $service := $shop.services }}
---
{{ include "winemall.policy" (list $name "service") }}
  ingress:
    - ports: [{port: {{ .port }}}]
      from:
        - {{ include "winemall.peer" (list "test" "test") }}
        {{- range $shop.services }}
        {{- if has $name .calls }}
        - {{ include "winemall.peer" (list .name "service") }}
        {{- end }}
        {{- end }}
        {{- if and (eq $name "gateway") $shop.simulators }}
        - {{ include "winemall.peer" (list "simulators" "trial") }}
        {{- end }}
    {{- if eq $name "gateway" }}
    - ports: [{port: {{ .metricsPort }}}]
      from: [{{ include "winemall.peer" (list "test" "test") }}]
    - ports: [{port: {{ .port }}}]
      {{- if or $shop.envoyGateway.enabled $shop.networkPolicy.proxies }}
      from:
        {{- range $shop.networkPolicy.proxies }}
        - {{ toJson . }}
        {{- end }}
        {{- if $shop.envoyGateway.enabled }}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ quote $shop.envoyGateway.namespace }}}}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- if $shop.prometheus.enabled }}
    - ports: [{port: {{ .metricsPort | default .port }}}]
      from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ quote $shop.prometheus.namespace }}}}
    {{- end }}
  egress:
    {{- range .calls }}
    - ports: [{port: {{ (get $shop.services .).port }}}]
      to: [{{ include "winemall.peer" (list . "service") }}]
    {{- end }}
    {{- range pick . "postgres" "kafka" "redis" }}
    {{- include "winemall.toServer" . | nindent 4 }}
    {{- end }}
    {{- include "winemall.toProviders" . | trim | nindent 4 }}
    {{- range .egress }}
    - {{ toJson . }}
    {{- end }}
{{- with .postgres }}
---
{{ include "winemall.policy" (list $name "migration") }}
  egress:
    {{- include "winemall.toServer" . | nindent 4 }}
    {{- range $service.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
---
{{ include "winemall.policy" (list "test" "test") }}
  egress:
    {{- range $shop.services }}
    - ports: [{port: {{ .port }}}{{ with .metricsPort }}, {port: {{ . }}}{{ end }}]
      to: [{{ include "winemall.peer" (list .name "service") }}]
    {{- end }}
{{- end }}
