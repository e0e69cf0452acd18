{{- $shop := include "winemall.shop" . | fromJson }}
# A service is ready without Kafka and Redis, so this test reads their state from the metrics. It
# changes no data.
apiVersion: v1
kind: Pod
metadata:
  name: winemall-test
  labels: {{ include "winemall.labels" (list "test" "test") }}
  annotations:
    helm.sh/hook: test
spec:
  {{- include "winemall.pod" (list $shop 10001) | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: test
      image: {{ include "winemall.image" (list $shop "gateway") }}
      command:
        - bash
        - -c
        - |
          {{- .Files.Get "files/checks.sh" | nindent 10 }}
          deadline=120
          expect() { if "${@:2}"; then echo "ok: $1"; else echo "FAILED: $1"; exit 1; fi; }
          {{- range omit $shop.services "gateway" }}
          {{- $address := printf "%s:%v" .name .port }}
          expect "{{ .name }} reaches its database" is_ready {{ $address }}
          expect "{{ .name }} has joined a group in Kafka" has_partitions {{ $address }}
          {{- if .redis }}
          expect "{{ .name }} reaches Redis" reaches_redis {{ $address }}
          {{- end }}
          {{- end }}
          expect "the gateway reaches Redis" reaches_redis gateway:8088
          expect "the gateway serves the first page" serves gateway:8080 /
          expect "the gateway reaches user-service" serves gateway:8080 /.well-known/jwks.json
          expect "the gateway reaches order-service" serves gateway:8080 /api/fulfilment
      resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
      securityContext: {{ include "winemall.containerSecurity" . }}
