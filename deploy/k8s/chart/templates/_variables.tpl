{{/*
The variables of a container are collected in a map, so that each is set once. A value is plain, or
it is {secret, key}. This turns such a map into `env`.
*/}}
{{- define "winemall.env" -}}
{{- range $name, $value := . }}
- name: {{ $name }}
  {{- if kindIs "map" $value }}
  valueFrom:
    secretKeyRef: {name: {{ quote $value.secret }}, key: {{ $value.key | default $name | quote }}{{ if $value.optional }}, optional: true{{ end }}}
  {{- else }}
  {{- /* Without toJson, a million would become 1e+06. */}}
  value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The variables of a service, without `settings`. Takes a list of $shop and the service. */}}
{{- define "winemall.variables" -}}
{{- $shop := first . }}
{{- $service := last . }}
# This is longer than the 30 s after which the gateway closes idle connections.
WINEMALL_WEB_DRAIN: 35s
{{- range omit $shop.services "gateway" }}
WINEMALL_SERVICES_{{ .name | replace "-" "" | upper }}_ADDRESS: http://{{ .name }}:{{ .port }}
{{- end }}
{{- if and $shop.prometheus.enabled (eq $service.name "notification-service") }}
WINEMALL_ALERTS_ENABLED: "false"
{{- end }}
{{- range $service.secrets }}
{{ . }}: {secret: {{ quote $shop.secret }}}
{{- end }}
{{- range $service.optionalSecrets }}
{{ . }}: {secret: {{ quote $shop.secret }}, optional: true}
{{- end }}
{{- range keys $service.settings }}
{{- if and (eq $service.name "user-service") (regexMatch "^WINEMALL_LOGIN_PROVIDERS_.+_CLIENTID$" .) }}
{{ trimSuffix "CLIENTID" . }}CLIENTSECRET: {secret: {{ quote $shop.secret }}, optional: true}
{{ trimSuffix "CLIENTID" . }}ADMINKEY: {secret: {{ quote $shop.secret }}, optional: true}
{{- end }}
{{- end }}
{{- with $service.postgres }}
WINEMALL_MIGRATIONS: await
{{ include "winemall.postgres" . }}
{{- end }}
{{- with $service.kafka }}
WINEMALL_MESSAGING_CREATETOPICS: {{ and .topics.create (not $shop.strimzi.enabled) }}
WINEMALL_MESSAGING_PARTITIONS: {{ .topics.partitions }}
WINEMALL_MESSAGING_REPLICAS: {{ .topics.replicas }}
{{ include "winemall.kafka" . }}
{{- end }}
{{- with $service.redis }}
{{ include "winemall.redis" . }}
{{- end }}
{{- end }}

{{- define "winemall.postgres" -}}
WINEMALL_POSTGRES_ADDRESS: {{ quote .address }}
WINEMALL_POSTGRES_USER: {{ quote .user }}
WINEMALL_POSTGRES_PASSWORD: {{ toJson .password }}
{{- $trust := empty .ca.secret | ternary "sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory" "sslrootcert=/etc/winemall/postgres/ca.crt" }}
WINEMALL_POSTGRES_PARAMETERS: "&targetServerType=primary{{ if .tls }}&sslmode=verify-full&{{ $trust }}{{ end }}"
{{- end }}

{{- define "winemall.kafka" -}}
{{- $hasPassword := not (has .authentication (list "certificate" "none")) -}}
WINEMALL_KAFKA_SERVERS: {{ quote .address }}
SPRING_KAFKA_SECURITY_PROTOCOL: {{ if $hasPassword }}SASL_{{ end }}{{ .tls | ternary "SSL" "PLAINTEXT" }}
{{- if $hasPassword }}
WINEMALL_KAFKA_MECHANISM: {{ .authentication }}
WINEMALL_KAFKA_USER: {{ quote .user }}
WINEMALL_KAFKA_PASSWORD: {{ toJson .password }}
{{- end }}
{{- if or .ca.secret (eq .authentication "certificate") }}
SPRING_KAFKA_SSL_BUNDLE: kafka
{{- end }}
{{- if .ca.secret }}
SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE: file:/etc/winemall/kafka/ca.crt
{{- end }}
{{- if eq .authentication "certificate" }}
SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERTIFICATE: file:/etc/winemall/kafka-user/user.crt
SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_PRIVATEKEY: file:/etc/winemall/kafka-user/user.key
{{- end }}
{{- end }}

{{- define "winemall.redis" -}}
{{- if eq .mode "standalone" }}
SPRING_DATA_REDIS_HOST: {{ regexReplaceAll ":[0-9]+$" .address "" | quote }}
SPRING_DATA_REDIS_PORT: {{ splitList ":" .address | last }}
{{- else if eq .mode "cluster" }}
SPRING_DATA_REDIS_CLUSTER_NODES: {{ quote .address }}
{{- else }}
SPRING_DATA_REDIS_SENTINEL_NODES: {{ quote .address }}
SPRING_DATA_REDIS_SENTINEL_MASTER: {{ quote .sentinel.master }}
{{- if .sentinel.user }}
SPRING_DATA_REDIS_SENTINEL_USERNAME: {{ quote .sentinel.user }}
{{- end }}
{{- if .sentinel.password.secret }}
SPRING_DATA_REDIS_SENTINEL_PASSWORD: {{ toJson .sentinel.password }}
{{- end }}
{{- end }}
{{- if .user }}
SPRING_DATA_REDIS_USERNAME: {{ quote .user }}
{{- end }}
{{- if .password.secret }}
SPRING_DATA_REDIS_PASSWORD: {{ toJson .password }}
{{- end }}
SPRING_DATA_REDIS_SSL_ENABLED: {{ .tls }}
{{- if .ca.secret }}
SPRING_DATA_REDIS_SSL_BUNDLE: redis
SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE: file:/etc/winemall/redis/ca.crt
{{- end }}
{{- end }}

{{/*
The Secrets with the files that these variables name, by their directory in /etc/winemall. Only the
named keys are mounted, because the Secret of a CA may hold its private key. Takes a map of servers.
*/}}
{{- define "winemall.certificates" -}}
{{- range $name, $server := . }}
{{- if .ca.secret }}
{{ $name }}:
  secretName: {{ quote .ca.secret }}
  items: [{key: {{ quote .ca.key }}, path: ca.crt}]
{{- end }}
{{- if eq (get . "authentication") "certificate" }}
{{ $name }}-user:
  secretName: {{ quote .certificate.secret }}
  items: [{key: {{ quote .certificate.key }}, path: user.crt}, {key: {{ quote .certificate.privateKey }}, path: user.key}]
{{- end }}
{{- end }}
{{- end }}
