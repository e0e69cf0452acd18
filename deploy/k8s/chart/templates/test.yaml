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
          {{- .Files.Get "files/test.sh" | nindent 10 }}
          {{- range omit $shop.services "gateway" }}
          {{- $address := printf "%s:%v" .name .port }}
          expect "{{ .name }} reaches its database" {{ $address }} /actuator/health/readiness '^HTTP/1.. 200'
          expect "{{ .name }} has joined a group in Kafka" {{ $address }} /actuator/prometheus '^kafka_consumer_coordinator_assigned_partitions.*} [1-9]'
          {{- if .redis }}
          expect "{{ .name }} reaches Redis" {{ $address }} /actuator/prometheus '^winemall_redis_up.* 1'
          {{- end }}
          {{- end }}
          expect "the gateway reaches Redis" gateway:8088 /actuator/prometheus '^winemall_redis_up.* 1'
          expect "the gateway serves the first page" gateway:8080 / '^HTTP/1.. 200'
          expect "the gateway reaches user-service" gateway:8080 /.well-known/jwks.json '^HTTP/1.. 200'
          expect "the gateway reaches order-service" gateway:8080 /api/fulfilment '^HTTP/1.. 200'
      resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
      securityContext: {{ include "winemall.containerSecurity" . }}
