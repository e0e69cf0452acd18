# Simulators of Amazon SES, the factory and the payment provider.
apiVersion: v1
kind: Service
metadata:
  name: simulators
spec:
  selector:
    app.kubernetes.io/name: simulators
  ports:
    - {name: mailbox, port: 8025, targetPort: mailbox, appProtocol: http}
    - {name: factory, port: 8090, targetPort: factory, appProtocol: http}
    - {name: payments, port: 8091, targetPort: payments, appProtocol: http}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: simulators
spec:
  serviceName: simulators
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: simulators
  template:
    metadata:
      labels:
        app.kubernetes.io/name: simulators
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: simulators
          image: ghcr.io/winemall/simulators
          args:
            - --data=/data
            - --listen=0.0.0.0
            - --mailbox-port=8025
            - --factory-port=8090
            - --deliveries-to=http://gateway:8080/api/factory/deliveries
            - --payments-port=8091
            - --notifications-to=http://gateway:8080/api/payments/notifications
          ports:
            - {name: mailbox, containerPort: 8025}
            - {name: factory, containerPort: 8090}
            - {name: payments, containerPort: 8091}
          env:
            - name: WINEMALL_REPLENISHMENT_DELIVERIES_SECRET
              valueFrom:
                secretKeyRef: {name: product-service, key: deliveries-secret}
            - name: WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET
              valueFrom:
                secretKeyRef: {name: product-service, key: deliveries-secret}
          startupProbe:
            httpGet: {path: /health, port: payments}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health, port: payments}
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /health, port: payments}
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
