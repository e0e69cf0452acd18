{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.trial }}
apiVersion: v1
kind: Service
metadata:
  name: valkey
spec:
  selector: {{ include "winemall.labels" (list "valkey" "trial") }}
  ports:
    - {name: redis, port: 6379, targetPort: redis}
---
{{ include "winemall.trialServer" (list $shop "valkey" 999 "2Gi") }}
      containers:
        - name: valkey
          image: {{ $shop.trialImages.valkey }}
          # When the memory is full, writes are rejected, because a place that was given out must not vanish.
          command: [valkey-server, --dir, /data, --appendonly, "yes", --maxmemory, 256mb, --maxmemory-policy, noeviction, --requirepass, $(PASSWORD)]
          env:
            {{- include "winemall.env" (dict "PASSWORD" $shop.redis.password) | trim | nindent 12 }}
          ports:
            - {name: redis, containerPort: 6379}
          {{- include "winemall.trialProbes" "tcpSocket: {port: redis}" | nindent 10 }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          securityContext: {{ include "winemall.containerSecurity" . }}
          volumeMounts:
            - {name: data, mountPath: /data}
{{- end }}
