{{- $shop := include "winemall.shop" . | fromJson }}
{{- if $shop.simulators }}
# Simulators of Amazon SES, the supplier and the payment provider.
apiVersion: v1
kind: Service
metadata:
  name: simulators
spec:
  selector: {{ include "winemall.labels" (list "simulators" "trial") }}
  ports:
    - {name: mailbox, port: 8025, targetPort: mailbox, appProtocol: http}
    - {name: supplier, port: 8090, targetPort: supplier, appProtocol: http}
    - {name: payments, port: 8091, targetPort: payments, appProtocol: http}
---
{{ include "winemall.trialServer" (list $shop "simulators" 10001 "1Gi") }}
      containers:
        - name: simulators
          image: {{ $shop.trialImages.simulators | default (include "winemall.image" (list $shop "simulators")) }}
          args:
            - --data=/data
            - --listen=0.0.0.0
            - --mailbox-port=8025
            - --supplier-port=8090
            - --deliveries-to=http://gateway:8080/api/supplier/deliveries
            - --payments-port=8091
            - --notifications-to=http://gateway:8080/api/payments/notifications
          ports:
            - {name: mailbox, containerPort: 8025}
            - {name: supplier, containerPort: 8090}
            - {name: payments, containerPort: 8091}
          env:
            {{- range list "WINEMALL_REPLENISHMENT_DELIVERIES_SECRET" "WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET" }}
            - name: {{ . }}
              valueFrom:
                secretKeyRef: {name: {{ $shop.secret }}, key: {{ . }}}
            {{- end }}
          {{- include "winemall.trialProbes" "httpGet: {path: /health, port: payments}" | nindent 10 }}
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 512Mi}
          securityContext: {{ include "winemall.containerSecurity" . }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
{{- end }}
