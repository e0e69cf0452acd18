apiVersion: v1
kind: ServiceAccount
metadata:
  name: user-service
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: user-service
spec:
  selector:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8081, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: user-service
  labels:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: user-service
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: user-service
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: user-service
      containers:
        - name: service
          image: ghcr.io/winemall/user-service
          ports:
            - {name: http, containerPort: 8081}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: user-service-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: user-service}
            - configMapRef: {name: shop}
            # The secrets of its providers, under the names of their variables.
            - secretRef: {name: user-service}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: users-app, key: password}
            - name: WINEMALL_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef: {name: user-service, key: admin-password}
            - name: WINEMALL_AUDITOR_SECRET
              valueFrom:
                secretKeyRef: {name: auditor, key: secret}
            - name: WINEMALL_KEYS_ENCRYPTIONSECRET
              valueFrom:
                secretKeyRef: {name: user-service, key: keys-encryption-secret}
          resources:
            requests: {cpu: 250m, memory: 448Mi}
            limits: {memory: 640Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: user-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: user-service
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: user-service-migration.tag
  labels:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: user-service
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: user-service
      containers:
        - name: service
          image: ghcr.io/winemall/user-service
          envFrom:
            - configMapRef: {name: user-service-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: users-app, key: password}
