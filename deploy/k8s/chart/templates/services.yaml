{{- $shop := include "winemall.shop" . | fromJson }}
{{- range $shop.services }}
{{- $labels := include "winemall.labels" (list .name "service") }}
{{- $variables := mergeOverwrite (include "winemall.variables" (list $shop .) | fromYaml) .settings }}
{{- $certificates := include "winemall.certificates" (pick . "postgres" "kafka" "redis") | fromYaml }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name }}
  labels: {{ $labels }}
  {{- with .serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .name }}
  labels: {{ $labels }}
spec:
  selector: {{ $labels }}
  ports:
    - {name: http, port: {{ .port }}, targetPort: http, appProtocol: http}
    {{- with .metricsPort }}
    - {name: metrics, port: {{ . }}, targetPort: metrics}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .name }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ $labels }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  labels: {{ $labels }}
spec:
  {{- if not $shop.keda.enabled }}
  replicas: {{ .replicas }}
  {{- end }}
  revisionHistoryLimit: 3
  # An old pod is removed only after a new one is ready.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      {{- with $shop.pods.annotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "winemall.pod" (list $shop 10001) | nindent 6 }}
      serviceAccountName: {{ .name }}
      # A pod needs 5 s until load balancers stop sending connections, 35 s to drain the existing
      # ones, and then the time to finish running requests and polls.
      terminationGracePeriodSeconds: 100
      # Only pods of the same rollout count. The tainted nodes of a lost zone do not, so that
      # replacements start in the other zones.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ $shop.pods.requireZones | ternary "DoNotSchedule" "ScheduleAnyway" }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{ $labels }}
          matchLabelKeys: [pod-template-hash]
      # This is not a second constraint, because the scheduler would ignore both on nodes without a zone.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{ $labels }}
                matchLabelKeys: [pod-template-hash]
      containers:
        - name: service
          image: {{ include "winemall.image" (list $shop .name) }}
          ports:
            - {name: http, containerPort: {{ .port }}}
            {{- with .metricsPort }}
            - {name: metrics, containerPort: {{ . }}}
            {{- end }}
          env:
            {{- include "winemall.env" $variables | trim | nindent 12 }}
          # The start may take ten minutes, because it includes waiting for the migration.
          # A service connects to Kafka and Redis after its start, and responds slowly until then.
          # The probe waits up to a minute for that, because the service also works without them.
          startupProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  {{- $.Files.Get "files/checks.sh" | nindent 18 }}
                  deadline=300
                  is_live 127.0.0.1:{{ .port }} || exit 1
                  ((deadline = SECONDS + 60))
                  {{- if ne .name "gateway" }}
                  has_partitions 127.0.0.1:{{ .port }}
                  {{- end }}
                  {{- if .redis }}
                  reaches_redis 127.0.0.1:{{ .metricsPort | default .port }}
                  {{- end }}
                  exit 0
            periodSeconds: 2
            timeoutSeconds: 300
            failureThreshold: 2
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources: {{ toJson .resources }}
          securityContext: {{ include "winemall.containerSecurity" . }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- range $name, $_ := $certificates }}
            - {name: {{ $name }}, mountPath: /etc/winemall/{{ $name }}, readOnly: true}
            {{- end }}
            {{- range $shop.pods.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 128Mi}}
        {{- range $name, $secret := $certificates }}
        - {name: {{ $name }}, secret: {{ toJson $secret }}}
        {{- end }}
        {{- range $shop.pods.volumes }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
