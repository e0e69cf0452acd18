apiVersion: v1
kind: ServiceAccount
metadata:
  name: order-service
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: order-service
spec:
  selector:
    app.kubernetes.io/name: order-service
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8083, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-service
  labels:
    app.kubernetes.io/name: order-service
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: order-service
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: order-service
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: order-service
      containers:
        - name: service
          image: ghcr.io/winemall/order-service
          ports:
            - {name: http, containerPort: 8083}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: order-service-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: order-service}
            - configMapRef: {name: shop}
            # The secrets of its providers, under the names of their variables.
            - secretRef: {name: order-service}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: orders-app, key: password}
            - name: SPRING_DATA_REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: valkey, key: password}
            - name: WINEMALL_FIRSTCOME_RECEIPTKEY
              valueFrom:
                secretKeyRef: {name: order-service, key: receipt-key}
          resources:
            requests: {cpu: 500m, memory: 640Mi}
            limits: {memory: 896Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order-service
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: order-service-migration.tag
  labels:
    app.kubernetes.io/name: order-service
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: order-service
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: order-service
      containers:
        - name: service
          image: ghcr.io/winemall/order-service
          envFrom:
            - configMapRef: {name: order-service-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: orders-app, key: password}
