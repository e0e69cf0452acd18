{{/* A NetworkPolicy up to its rules. Takes a list of the name and the component of its pods. */}}
{{- define "winemall.policy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ first . }}{{ if eq (last .) "migration" }}-migration{{ end }}
spec:
  podSelector:
    matchLabels: {{ include "winemall.labels" . }}
  policyTypes: [Ingress, Egress]
{{- end }}

{{/* Pods as a peer. Takes a list of their name and their component. */}}
{{- define "winemall.peer" -}}
{podSelector: {matchLabels: {{ include "winemall.labels" . }}}}
{{- end }}

{{/* The rule for connections to PostgreSQL, Kafka or Redis. */}}
{{- define "winemall.toServer" -}}
{{- $ports := eq (get . "mode") "standalone" | ternary list (.otherPorts | default list | toStrings) }}
{{- range splitList "," .address }}
  {{- $ports = append $ports (splitList ":" . | last) }}
{{- end -}}
- ports:
    {{- range uniq $ports }}
    - {port: {{ . }}}
    {{- end }}
  {{- with .peers }}
  to: {{ toJson . }}
  {{- end }}
{{- end }}

{{/*
The rules for connections from a service to the providers that its settings turn on. A policy cannot
name a host. So an account at a company opens HTTPS to public addresses, and a host in the settings,
which may be in a private network, opens its port to any address.
*/}}
{{- define "winemall.toProviders" -}}
{{- $needsInternet := false }}
{{- $patterns := append (.providers | default list) "OTEL_EXPORTER_OTLP_(TRACES_)?ENDPOINT=.+" }}
{{- range $name, $value := .settings }}
  {{- if regexMatch (printf "(?i)^(%s)$" (join "|" $patterns)) (printf "%s=%v" $name $value) }}
    {{- if regexMatch "^https?://" (toString $value) }}
      {{- $url := urlParse $value }}
- ports: [{port: {{ regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (eq $url.scheme "https" | ternary 443 80) }}}]
      {{- if eq $url.hostname "simulators" }}
  to: [{{ include "winemall.peer" (list "simulators" "trial") }}]
      {{- end }}
    {{- else }}
      {{- $needsInternet = true }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if eq .name "product-service" }}
  {{- /* The merchant can import a list with the addresses of photos at any time. */}}
  {{- $needsInternet = true }}
{{- end }}
{{- if eq .name "notification-service" }}
  {{- /* The merchant can add a webhook at any time. */}}
  {{- $needsInternet = true }}
  {{- $email := coalesce .settings.WINEMALL_EMAIL_PROVIDER (and .settings.WINEMALL_EMAIL_SMTP_HOST "SMTP") (and .settings.WINEMALL_EMAIL_FROM "SES") "NONE" | upper }}
  {{- if eq $email "SMTP" }}
- ports: [{port: {{ .settings.WINEMALL_EMAIL_SMTP_PORT | default 587 }}}]
  {{- else if eq $email "SES" }}
# The agent of EKS Pod Identity hands out the credentials of the pod's role.
- ports: [{port: 80}]
  to:
    - ipBlock: {cidr: 169.254.170.23/32}
    - ipBlock: {cidr: "fd00:ec2::23/128"}
  {{- end }}
{{- end }}
{{- if $needsInternet }}
- ports: [{port: 443}]
  to:
    - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]}
    - ipBlock: {cidr: "2000::/3"}
{{- end }}
{{- end }}
