apiVersion: v1
kind: ServiceAccount
metadata:
  name: order-orchestrator
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: order-orchestrator
spec:
  selector:
    app.kubernetes.io/name: order-orchestrator
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8085, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-orchestrator
  labels:
    app.kubernetes.io/name: order-orchestrator
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: order-orchestrator
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: order-orchestrator
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: order-orchestrator
      containers:
        - name: service
          image: ghcr.io/winemall/order-orchestrator
          ports:
            - {name: http, containerPort: 8085}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: order-orchestrator-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: order-orchestrator}
            - configMapRef: {name: shop}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: orchestrator-app, key: password}
            - name: WINEMALL_AUDITOR_SECRET
              valueFrom:
                secretKeyRef: {name: auditor, key: secret}
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 768Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-orchestrator
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order-orchestrator
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: order-orchestrator-migration.tag
  labels:
    app.kubernetes.io/name: order-orchestrator
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: order-orchestrator
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: order-orchestrator
      containers:
        - name: service
          image: ghcr.io/winemall/order-orchestrator
          envFrom:
            - configMapRef: {name: order-orchestrator-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: orchestrator-app, key: password}
