apiVersion: v1
kind: ServiceAccount
metadata:
  name: product-service
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: product-service
spec:
  selector:
    app.kubernetes.io/name: product-service
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8082, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: product-service
  labels:
    app.kubernetes.io/name: product-service
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: product-service
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: product-service
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: product-service
      containers:
        - name: service
          image: ghcr.io/winemall/product-service
          ports:
            - {name: http, containerPort: 8082}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: product-service-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: product-service}
            - configMapRef: {name: shop}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: products-app, key: password}
            - name: WINEMALL_REPLENISHMENT_DELIVERIES_SECRET
              valueFrom:
                secretKeyRef: {name: product-service, key: deliveries-secret}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 768Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: product-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: product-service
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: product-service-migration.tag
  labels:
    app.kubernetes.io/name: product-service
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: product-service
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: product-service
      containers:
        - name: service
          image: ghcr.io/winemall/product-service
          envFrom:
            - configMapRef: {name: product-service-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: products-app, key: password}
