{{- /*
The Jobs are ordinary resources, not hooks (ADR 79). New instances wait for them while the old ones
serve. A Job cannot be changed, so its name ends with a hash of its pod, and Helm replaces it.
*/}}
{{- $shop := include "winemall.shop" . | fromJson }}
{{- range omit $shop.services "gateway" }}
{{- $pod := include "winemall.migration" (list $shop .) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .name }}-migration-{{ sha256sum $pod | trunc 8 }}
  labels: {{ include "winemall.labels" (list .name "migration") }}
spec:
  # The Job retries for more than an hour, because its database may not exist yet.
  backoffLimit: 20
  template:
    {{- $pod | nindent 4 }}
{{- end }}

{{- define "winemall.migration" -}}
{{- $shop := first . }}
{{- $service := last . }}
{{- $certificates := include "winemall.certificates" (pick $service "postgres") | fromYaml }}
{{- $variables := include "winemall.postgres" $service.postgres | fromYaml }}
{{- /* On a busy node, a login with TLS takes a Job longer than a request would wait for it. */}}
{{- $_ := set $variables "SPRING_DATASOURCE_HIKARI_CONNECTIONTIMEOUT" "30000" }}
{{- range $name, $value := $service.settings }}
  {{- if regexMatch "^(WINEMALL_(POSTGRES_|DATABASE$|CONVERSIONCONFIRMED$)|SPRING_(DATASOURCE|FLYWAY)_|LOGGING_STRUCTURED_)" $name }}
    {{- $_ := set $variables $name $value }}
  {{- end }}
{{- end -}}
metadata:
  labels: {{ include "winemall.labels" (list $service.name "migration") }}
  {{- with $shop.pods.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- include "winemall.pod" (list $shop 10001) | nindent 2 }}
  serviceAccountName: {{ $service.name }}
  restartPolicy: Never
  containers:
    - name: service
      image: {{ include "winemall.image" (list $shop $service.name) }}
      env:
        - {name: WINEMALL_MIGRATIONS, value: only}
        {{- include "winemall.env" $variables | trim | nindent 8 }}
      resources: {{ toJson $shop.migrations.resources }}
      securityContext: {{ include "winemall.containerSecurity" . }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $certificates.postgres }}
        - {name: postgres, mountPath: /etc/winemall/postgres, readOnly: true}
        {{- end }}
        {{- range $shop.pods.volumeMounts }}
        - {{ toJson . }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {sizeLimit: 128Mi}}
    {{- with $certificates.postgres }}
    - {name: postgres, secret: {{ toJson . }}}
    {{- end }}
    {{- range $shop.pods.volumes }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
