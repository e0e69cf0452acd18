{{- $shop := include "winemall.shop" . | fromJson }}
{{- if and $shop.strimzi.enabled (not $shop.trial) }}
{{- range regexFindAll "(?m)^[a-z].*" (.Files.Get "files/topics.txt") -1 }}
{{- $row := regexSplit " +" . -1 }}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: {{ first $row }}
  labels: {strimzi.io/cluster: {{ quote $shop.strimzi.cluster }}}
  # Otherwise a rollback or an uninstall would delete messages that were not read yet.
  annotations: {helm.sh/resource-policy: keep}
spec:
  partitions: {{ index $row 1 }}
  replicas: {{ $shop.kafka.topics.replicas }}
  config:
    min.insync.replicas: {{ min 2 $shop.kafka.topics.replicas }}
    {{- if eq (int $shop.kafka.topics.replicas) 1 }}
    flush.messages: 1
    {{- end }}
    {{- range slice $row 2 }}
    {{ replace "=" ": " . }}
    {{- end }}
{{- end }}
{{- range omit $shop.services "gateway" }}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: {{ .kafka.user }}
  labels: {strimzi.io/cluster: {{ quote $shop.strimzi.cluster }}}
spec:
  authentication:
    type: {{ get (dict "certificate" "tls" "SCRAM-SHA-512" "scram-sha-512") .kafka.authentication | required "With Strimzi, kafka.authentication has to be SCRAM-SHA-512 or certificate." }}
  authorization:
    type: simple
    acls:
      {{- range regexFindAll (printf "(?m)^%s .*" .name) ($.Files.Get "files/acls.txt") -1 }}
      {{- $row := regexSplit " +" . -1 }}
      {{- range slice $row 3 }}
      - resource: {type: {{ index $row 2 }}, name: {{ trimSuffix "*" . }}, patternType: {{ hasSuffix "*" . | ternary "prefix" "literal" }}}
        operations: {{ prepend (splitList "," (index $row 1)) "Describe" | uniq | toJson }}
      {{- end }}
      {{- end }}
{{- end }}
{{- end }}
