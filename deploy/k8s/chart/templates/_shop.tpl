{{/*
The values, completed from files/. Every template begins with this and calls it $shop. Each of its
`services` also has a name, its replicas and settings, and its own copy of the servers that it uses,
in which {service} and {database} are filled in.
*/}}
{{- define "winemall.shop" -}}
{{- $shop := deepCopy .Values.AsMap }}
{{- if $shop.trial }}
  {{- $shop = mergeOverwrite $shop (.Files.Get "files/trial.yaml" | fromYaml) }}
{{- end }}
{{- if $shop.simulators }}
  {{- $_ := set $shop "settings" (mergeOverwrite (.Files.Get "files/simulators.yaml" | fromYaml) $shop.settings) }}
{{- end }}
{{- $_ := set $shop.image "tag" ($shop.image.tag | default .Chart.AppVersion) }}
{{- range $name, $facts := .Files.Get "files/services.yaml" | fromYaml }}
  {{- $service := mergeOverwrite (dict "name" $name "replicas" $shop.replicas "settings" (deepCopy $shop.settings) "calls" list) $facts (get $shop.services $name) }}
  {{- range $server, $isUsed := dict "postgres" $facts.database "kafka" $facts.database "redis" $facts.redis }}
    {{- if $isUsed }}
      {{- $_ := set $service $server (get $shop $server | toJson | replace "{service}" $name | replace "{database}" ($facts.database | default $name) | fromJson) }}
    {{- end }}
  {{- end }}
  {{- $_ := set $shop.services $name $service }}
{{- end }}
{{- toJson $shop }}
{{- end }}

{{/* The labels of a pod, which also select it. Takes a list of the name and the component. */}}
{{- define "winemall.labels" -}}
{app.kubernetes.io/name: {{ first . }}, app.kubernetes.io/component: {{ last . }}, app.kubernetes.io/part-of: winemall}
{{- end }}

{{/* What all pods have in common. Takes a list of $shop and the id of the image's user. */}}
{{- define "winemall.pod" -}}
{{- $shop := first . -}}
automountServiceAccountToken: false
{{- /* Kubernetes would add variables such as KAFKA_PORT, which the programs read as settings. */}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: {{ last . }}
  runAsGroup: {{ last . }}
  fsGroup: {{ last . }}
  seccompProfile: {type: RuntimeDefault}
{{- with $shop.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with $shop.pods.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with $shop.pods.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "winemall.containerSecurity" -}}
{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{/* Takes a list of $shop and the name of a module. */}}
{{- define "winemall.image" -}}
{{ (first .).image.repository }}/{{ last . }}:{{ (first .).image.tag }}
{{- end }}
