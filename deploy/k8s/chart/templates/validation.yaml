{{- /* The rules that concern several values. values.schema.json has those for single values. */}}
{{- $shop := include "winemall.shop" . | fromJson }}
{{- range $name, $server := pick .Values "postgres" "kafka" "redis" }}
  {{- if and $shop.trial .address }}
    {{- fail (printf "A trial has its own servers. Remove %s.address, or set simulators=true instead of trial=true." $name) }}
  {{- else if not (or $shop.trial .address) }}
    {{- fail (printf "Set %s.address, or set trial=true." $name) }}
  {{- else if and (not .tls) (or .ca.secret (eq (get . "authentication") "certificate")) }}
    {{- fail (printf "A CA or a certificate needs %s.tls=true." $name) }}
  {{- end }}
{{- end }}
{{- if and (eq $shop.redis.mode "standalone") (contains "," $shop.redis.address) }}
  {{- fail "Several addresses of Redis need redis.mode=sentinel or redis.mode=cluster." }}
{{- end }}
{{- if and $shop.strimzi.enabled (not (contains "{service}" $shop.kafka.user)) }}
  {{- fail "With Strimzi each service has its own user, so kafka.user has to contain {service}." }}
{{- end }}
{{- if and $shop.keda.enabled (not $shop.prometheus.enabled) }}
  {{- fail "KEDA reads the shop's metrics, so it needs prometheus.enabled=true." }}
{{- end }}

{{- $secrets := list "WINEMALL_LOGIN_PROVIDERS_.+_(CLIENTSECRET|ADMINKEY)" "(WINEMALL_(POSTGRES|KAFKA)|SPRING_DATA_REDIS.*)_PASSWORD" }}
{{- range $shop.services }}
  {{- $secrets = concat $secrets .secrets (.optionalSecrets | default list) | uniq }}
{{- end }}
{{- range $shop.services }}
  {{- range keys .settings }}
    {{- if regexMatch (printf "^(%s)$" (join "|" $secrets)) . }}
      {{- fail (printf "%s is a secret. Move it from the settings into a Secret." .) }}
    {{- else if has . (list "WINEMALL_MIGRATIONS" "WINEMALL_WEB_DRAIN") }}
      {{- fail (printf "Remove %s from the settings. The chart sets it to agree with its Jobs and its grace period." .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if and $shop.trial $shop.strimzi.enabled }}
  {{- fail "A trial has its own servers, so turn strimzi.enabled off." }}
{{- end }}
