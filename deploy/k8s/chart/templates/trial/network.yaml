{{- $shop := include "winemall.shop" . | fromJson }}
{{- if and $shop.networkPolicy.enabled $shop.trial }}
{{- range $server, $name := dict "postgres" "postgres" "kafka" "kafka" "redis" "valkey" }}
---
{{ include "winemall.policy" (list $name "trial") }}
  ingress:
    - ports: [{port: {{ (get $shop $server).address | splitList ":" | last }}}]
      from:
        {{- range $shop.services }}
        {{- if get . $server }}
        - {{ include "winemall.peer" (list .name "service") }}
        {{- if eq $server "postgres" }}
        - {{ include "winemall.peer" (list .name "migration") }}
        {{- end }}
        {{- end }}
        {{- end }}
  {{- if eq $server "kafka" }}
        # The broker connects to itself.
        - {{ include "winemall.peer" (list "kafka" "trial") }}
  egress:
    {{- include "winemall.toServer" $shop.kafka | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
{{- if and $shop.networkPolicy.enabled $shop.simulators }}
---
{{ include "winemall.policy" (list "simulators" "trial") }}
  ingress:
    {{- range $name, $port := dict "notification-service" 8025 "product-service" 8090 "order-service" 8091 }}
    - ports: [{port: {{ $port }}}]
      from: [{{ include "winemall.peer" (list $name "service") }}]
    {{- end }}
  # The simulators report deliveries and payments.
  egress:
    - ports: [{port: 8080}]
      to: [{{ include "winemall.peer" (list "gateway" "service") }}]
{{- end }}
