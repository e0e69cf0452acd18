apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  selector:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8080, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gateway
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: gateway
      containers:
        - name: service
          image: ghcr.io/winemall/gateway
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 8088}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: gateway}
            - configMapRef: {name: shop}
          env:
            - name: VALKEY_PASSWORD
              valueFrom:
                secretKeyRef: {name: valkey, key: password}
            - name: WINEMALL_LIMITS_REDIS
              value: redis://:$(VALKEY_PASSWORD)@valkey:6379
          # Enough for the 15,000 open pages that one instance accepts (docs/operations.md).
          resources:
            requests: {cpu: 500m, memory: 768Mi}
            limits: {memory: 1Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/component: service
