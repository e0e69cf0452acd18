apiVersion: v1
kind: ServiceAccount
metadata:
  name: notification-service
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: notification-service
spec:
  selector:
    app.kubernetes.io/name: notification-service
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8086, targetPort: http, appProtocol: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notification-service
  labels:
    app.kubernetes.io/name: notification-service
    app.kubernetes.io/component: service
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: notification-service
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: notification-service
        app.kubernetes.io/component: service
    spec:
      serviceAccountName: notification-service
      containers:
        - name: service
          image: ghcr.io/winemall/notification-service
          ports:
            - {name: http, containerPort: 8086}
          envFrom:
            - configMapRef: {name: addresses}
            - configMapRef: {name: notification-service-database}
            - configMapRef: {name: kafka}
            - configMapRef: {name: notification-service}
            - configMapRef: {name: shop}
            # The secrets of its providers, under the names of their variables.
            - secretRef: {name: notification-service}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: notifications-app, key: password}
            - name: WINEMALL_MAIL_SES_ACCESSKEY
              valueFrom:
                secretKeyRef: {name: notification-service, key: ses-access-key, optional: true}
            - name: WINEMALL_MAIL_SES_SECRETKEY
              valueFrom:
                secretKeyRef: {name: notification-service, key: ses-secret-key, optional: true}
            - name: WINEMALL_MAIL_UNSUBSCRIBE_SECRET
              valueFrom:
                secretKeyRef: {name: notification-service, key: unsubscribe-secret}
          resources:
            requests: {cpu: 250m, memory: 448Mi}
            limits: {memory: 640Mi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: notification-service
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: notification-service
      app.kubernetes.io/component: service
---
apiVersion: batch/v1
kind: Job
metadata:
  # The part after the dot is replaced by the image's tag: see ../../release.
  name: notification-service-migration.tag
  labels:
    app.kubernetes.io/name: notification-service
    app.kubernetes.io/component: migration
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: notification-service
        app.kubernetes.io/component: migration
    spec:
      serviceAccountName: notification-service
      containers:
        - name: service
          image: ghcr.io/winemall/notification-service
          envFrom:
            - configMapRef: {name: notification-service-database}
          env:
            - name: WINEMALL_POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: notifications-app, key: password}
