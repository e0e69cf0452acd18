apiVersion: v1
kind: ServiceAccount
metadata:
  name: coupon-service
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: coupon-service
spec:
  selector:
    app.kubernetes.io/name: coupon-service
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8084, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: coupon-service
  labels:
    app.kubernetes.io/name: coupon-service
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: coupon-service
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: coupon-service
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: coupon-service
      containers:
        - name: service
          image: ghcr.io/winemall/coupon-service
          ports:
            - {name: http, containerPort: 8084}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: coupon-service-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: coupon-service}
            - configMapRef: {name: shop}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: coupons-app, key: password}
            - name: SPRING_DATA_REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: valkey, key: password}
            - name: WINEMALL_FIRSTCOME_RECEIPTKEY
              valueFrom:
                secretKeyRef: {name: coupon-service, key: receipt-key}
          resources:
            requests: {cpu: 250m, memory: 640Mi}
            limits: {memory: 896Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: coupon-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: coupon-service
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: coupon-service-migration.tag
  labels:
    app.kubernetes.io/name: coupon-service
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: coupon-service
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: coupon-service
      containers:
        - name: service
          image: ghcr.io/winemall/coupon-service
          envFrom:
            - configMapRef: {name: coupon-service-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: coupons-app, key: password}
