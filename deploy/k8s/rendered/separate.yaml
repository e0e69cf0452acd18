# Rendered by ../render from sources 5370d4b2909251204561b1d228efaf66aa1095d1885fcb25cc351eefe3109501
apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/enforce: restricted
  name: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: coupon-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: gateway
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: notification-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: order-orchestrator
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: order-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: product-service
  namespace: winemall
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  name: user-service
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_SERVICES_COUPONSERVICE_ADDRESS: http://coupon-service:8084
  WINEMALL_SERVICES_NOTIFICATIONSERVICE_ADDRESS: http://notification-service:8086
  WINEMALL_SERVICES_ORDERORCHESTRATOR_ADDRESS: http://order-orchestrator:8085
  WINEMALL_SERVICES_ORDERSERVICE_ADDRESS: http://order-service:8083
  WINEMALL_SERVICES_PRODUCTSERVICE_ADDRESS: http://product-service:8082
  WINEMALL_SERVICES_USERSERVICE_ADDRESS: http://user-service:8081
kind: ConfigMap
metadata:
  name: addresses-mtmdd6hhmt
  namespace: winemall
---
apiVersion: v1
data:
  SPRING_DATA_REDIS_HOST: valkey
  SPRING_DATA_REDIS_PORT: "6379"
kind: ConfigMap
metadata:
  name: coupon-service-c9499tcg2k
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: coupon-service-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_LIMITS_TRUSTEDPROXIES: 10.0.0.0/8
kind: ConfigMap
metadata:
  name: gateway-ghc87f2465
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_KAFKA_SERVERS: kafka:9092
kind: ConfigMap
metadata:
  name: kafka-9245ft4864
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_MAIL_SES_ENDPOINT: http://simulators:8025
kind: ConfigMap
metadata:
  name: notification-service-56f9t96m84
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: notification-service-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: order-orchestrator-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_AUDIT_SCHEDULE_INTERVAL: 15m
kind: ConfigMap
metadata:
  name: order-orchestrator-mh7c28g2d2
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: order-service-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  SPRING_DATA_REDIS_HOST: valkey
  SPRING_DATA_REDIS_PORT: "6379"
  WINEMALL_PAYMENTS_PROVIDER_URL: http://simulators:8091
kind: ConfigMap
metadata:
  name: order-service-k48dtdg526
  namespace: winemall
---
apiVersion: v1
data:
  databases.sh: |
    #!/bin/sh
    # A database and a role for each service, once, when PostgreSQL has no data yet.
    set -eu

    make() {
      psql --quiet --set=ON_ERROR_STOP=1 --username=postgres --set=name="$1" --set=password="$2" <<'SQL'
    create role :"name" login password :'password';
    create database :"name" owner :"name";
    revoke connect on database :"name" from public;
    SQL
    }

    make users "$USERS_PASSWORD"
    make products "$PRODUCTS_PASSWORD"
    make orders "$ORDERS_PASSWORD"
    make coupons "$COUPONS_PASSWORD"
    make orchestrator "$ORCHESTRATOR_PASSWORD"
    make notifications "$NOTIFICATIONS_PASSWORD"
kind: ConfigMap
metadata:
  name: postgres-databases-fbtf2ddb74
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_REPLENISHMENT_FACTORY_URL: http://simulators:8090
kind: ConfigMap
metadata:
  name: product-service-b8mgg8c2ct
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: product-service-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_IDENTIFICATION_AGENCY: SIMULATOR
  WINEMALL_MAIL_FROM: WineMall <no-reply@winemall.example>
  WINEMALL_MAIL_PROVIDER: SIMULATOR
  WINEMALL_MERCHANT_ADDRESS: 1 Sejong-daero, Jung-gu, Seoul
  WINEMALL_MERCHANT_BUSINESSNUMBER: 000-00-00000
  WINEMALL_MERCHANT_EMAIL: shop@winemall.example
  WINEMALL_MERCHANT_MAILORDERNUMBER: 2026-Seoul-0000
  WINEMALL_MERCHANT_NAME: WineMall
  WINEMALL_MERCHANT_PHONE: 02-0000-0000
  WINEMALL_MERCHANT_REPRESENTATIVE: Jane Roe
  WINEMALL_PAYMENTS_PROVIDER_KIND: SIMULATOR
  WINEMALL_SHOP_URL: http://localhost:8080
kind: ConfigMap
metadata:
  name: shop-6k729tcmgb
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_POSTGRES_ADDRESS: postgres:5432
kind: ConfigMap
metadata:
  name: user-service-database-4h558mg2kf
  namespace: winemall
---
apiVersion: v1
data:
  WINEMALL_ADMIN_EMAIL: admin@winemall.example
kind: ConfigMap
metadata:
  name: user-service-th5d9f6f4f
  namespace: winemall
---
apiVersion: v1
data:
  valkey.conf: |
    # The password, for clients and for a replica.
    include /etc/valkey/auth/auth.conf
    dir /data
    appendonly yes
    appendfsync everysec
    maxmemory 512mb
    # A place that was given out must not vanish to make room: writes are refused instead.
    maxmemory-policy noeviction
kind: ConfigMap
metadata:
  name: valkey-6ctg525hk5
  namespace: winemall
---
apiVersion: v1
kind: Service
metadata:
  name: coupon-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8084
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: coupon-service
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8080
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: gateway
---
apiVersion: v1
kind: Service
metadata:
  name: kafka
  namespace: winemall
spec:
  clusterIP: None
  ports:
  - name: kafka
    port: 9092
    targetPort: kafka
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
---
apiVersion: v1
kind: Service
metadata:
  name: notification-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8086
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: notification-service
---
apiVersion: v1
kind: Service
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8085
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-orchestrator
---
apiVersion: v1
kind: Service
metadata:
  name: order-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8083
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-service
---
apiVersion: v1
kind: Service
metadata:
  name: postgres
  namespace: winemall
spec:
  clusterIP: None
  ports:
  - name: postgres
    port: 5432
    targetPort: postgres
  selector:
    app.kubernetes.io/name: postgres
---
apiVersion: v1
kind: Service
metadata:
  name: product-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8082
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: product-service
---
apiVersion: v1
kind: Service
metadata:
  name: simulators
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: mailbox
    port: 8025
    targetPort: mailbox
  - appProtocol: http
    name: factory
    port: 8090
    targetPort: factory
  - appProtocol: http
    name: payments
    port: 8091
    targetPort: payments
  selector:
    app.kubernetes.io/name: simulators
---
apiVersion: v1
kind: Service
metadata:
  name: user-service
  namespace: winemall
spec:
  ports:
  - appProtocol: http
    name: http
    port: 8081
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: user-service
---
apiVersion: v1
kind: Service
metadata:
  name: valkey
  namespace: winemall
spec:
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  selector:
    app.kubernetes.io/component: primary
    app.kubernetes.io/name: valkey
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: coupon-service
  name: coupon-service
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: coupon-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: coupons-app
        - name: SPRING_DATA_REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_FIRSTCOME_RECEIPTKEY
          valueFrom:
            secretKeyRef:
              key: receipt-key
              name: coupon-service
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: coupon-service-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: coupon-service-c9499tcg2k
        - configMapRef:
            name: shop-6k729tcmgb
        image: ghcr.io/winemall/coupon-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8084
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 896Mi
          requests:
            cpu: 70m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: coupon-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: gateway
  name: gateway
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: gateway
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: VALKEY_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_LIMITS_REDIS
          value: redis://:$(VALKEY_PASSWORD)@valkey:6379
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: gateway-ghc87f2465
        - configMapRef:
            name: shop-6k729tcmgb
        image: ghcr.io/winemall/gateway:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 8088
          name: metrics
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 70m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gateway
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: notification-service
  name: notification-service
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: notification-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: notifications-app
        - name: WINEMALL_MAIL_SES_ACCESSKEY
          valueFrom:
            secretKeyRef:
              key: ses-access-key
              name: notification-service
              optional: true
        - name: WINEMALL_MAIL_SES_SECRETKEY
          valueFrom:
            secretKeyRef:
              key: ses-secret-key
              name: notification-service
              optional: true
        - name: WINEMALL_MAIL_UNSUBSCRIBE_SECRET
          valueFrom:
            secretKeyRef:
              key: unsubscribe-secret
              name: notification-service
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: notification-service-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: notification-service-56f9t96m84
        - configMapRef:
            name: shop-6k729tcmgb
        - secretRef:
            name: notification-service
        image: ghcr.io/winemall/notification-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8086
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 640Mi
          requests:
            cpu: 70m
            memory: 448Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-orchestrator
  name: order-orchestrator
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: order-orchestrator
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orchestrator-app
        - name: WINEMALL_AUDITOR_SECRET
          valueFrom:
            secretKeyRef:
              key: secret
              name: auditor
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: order-orchestrator-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: order-orchestrator-mh7c28g2d2
        - configMapRef:
            name: shop-6k729tcmgb
        image: ghcr.io/winemall/order-orchestrator:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8085
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 70m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-orchestrator
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: order-service
  name: order-service
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: order-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-app
        - name: SPRING_DATA_REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: valkey
        - name: WINEMALL_FIRSTCOME_RECEIPTKEY
          valueFrom:
            secretKeyRef:
              key: receipt-key
              name: order-service
        - name: WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET
          valueFrom:
            secretKeyRef:
              key: deliveries-secret
              name: product-service
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: order-service-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: order-service-k48dtdg526
        - configMapRef:
            name: shop-6k729tcmgb
        - secretRef:
            name: order-service
        image: ghcr.io/winemall/order-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8083
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 896Mi
          requests:
            cpu: 70m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: product-service
  name: product-service
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: product-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: products-app
        - name: WINEMALL_REPLENISHMENT_DELIVERIES_SECRET
          valueFrom:
            secretKeyRef:
              key: deliveries-secret
              name: product-service
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: product-service-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: product-service-b8mgg8c2ct
        - configMapRef:
            name: shop-6k729tcmgb
        image: ghcr.io/winemall/product-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8082
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 70m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: product-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: user-service
  name: user-service
  namespace: winemall
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: user-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: await
        - name: WINEMALL_WEB_DRAIN
          value: 35s
        - name: LOGGING_STRUCTURED_FORMAT_CONSOLE
          value: ecs
        - name: WINEMALL_SERVICEKEYS
          valueFrom:
            secretKeyRef:
              key: keys
              name: service-keys
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: users-app
        - name: WINEMALL_ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              key: admin-password
              name: user-service
        - name: WINEMALL_AUDITOR_SECRET
          valueFrom:
            secretKeyRef:
              key: secret
              name: auditor
        - name: WINEMALL_KEYS_ENCRYPTIONSECRET
          valueFrom:
            secretKeyRef:
              key: keys-encryption-secret
              name: user-service
        envFrom:
        - configMapRef:
            name: addresses-mtmdd6hhmt
        - configMapRef:
            name: user-service-database-4h558mg2kf
        - configMapRef:
            name: kafka-9245ft4864
        - configMapRef:
            name: user-service-th5d9f6f4f
        - configMapRef:
            name: shop-6k729tcmgb
        - secretRef:
            name: user-service
        image: ghcr.io/winemall/user-service:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 10
          timeoutSeconds: 3
        name: service
        ports:
        - containerPort: 8081
          name: http
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 640Mi
          requests:
            cpu: 70m
            memory: 448Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: user-service
      terminationGracePeriodSeconds: 100
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: service
        matchLabelKeys:
        - app.kubernetes.io/name
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
  serviceName: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: CLUSTER_ID
          value: d2luZW1hbGwtc21hbGwtMQ
        - name: KAFKA_OPTS
          value: -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError
            -XX:-CreateCoredumpOnCrash
        - name: KAFKA_HEAP_OPTS
          value: -Xms512m -Xmx512m
        - name: KAFKA_NODE_ID
          value: "1"
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_LISTENERS
          value: CLIENTS://:9092,CONTROLLER://127.0.0.1:9093
        - name: KAFKA_ADVERTISED_LISTENERS
          value: CLIENTS://kafka:9092
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: CLIENTS
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 1@127.0.0.1:9093
        - name: KAFKA_LOG_DIRS
          value: /var/lib/kafka/data
        - name: KAFKA_AUTO_CREATE_TOPICS_ENABLE
          value: "false"
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: "1"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR
          value: "1"
        - name: KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR
          value: "1"
        - name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS
          value: "0"
        image: apache/kafka:4.2.1
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: kafka
          timeoutSeconds: 3
        name: kafka
        ports:
        - containerPort: 9092
          name: kafka
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: kafka
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1280Mi
          requests:
            cpu: 250m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 200
          periodSeconds: 3
          tcpSocket:
            port: kafka
        volumeMounts:
        - mountPath: /var/lib/kafka/data
          name: data
          subPath: log
        - mountPath: /opt/kafka/config
          name: settings
        - mountPath: /opt/kafka/logs
          name: logs
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      volumes:
      - emptyDir: {}
        name: settings
      - emptyDir:
          sizeLimit: 256Mi
        name: logs
      - emptyDir: {}
        name: tmp
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
  serviceName: postgres
  template:
    metadata:
      labels:
        app.kubernetes.io/name: postgres
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - -c
        - max_connections=200
        env:
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: postgres
        - name: USERS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: users-app
        - name: PRODUCTS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: products-app
        - name: ORDERS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-app
        - name: COUPONS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: coupons-app
        - name: ORCHESTRATOR_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orchestrator-app
        - name: NOTIFICATIONS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: notifications-app
        image: postgres:18
        livenessProbe:
          exec:
            command:
            - pg_isready
            - -h
            - 127.0.0.1
            - -U
            - postgres
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: postgres
        ports:
        - containerPort: 5432
          name: postgres
        readinessProbe:
          exec:
            command:
            - pg_isready
            - -h
            - 127.0.0.1
            - -U
            - postgres
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1536Mi
          requests:
            cpu: 250m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - pg_isready
            - -h
            - 127.0.0.1
            - -U
            - postgres
          failureThreshold: 300
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/postgresql
          name: data
        - mountPath: /docker-entrypoint-initdb.d
          name: databases
        - mountPath: /var/run/postgresql
          name: socket
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      volumes:
      - configMap:
          defaultMode: 365
          name: postgres-databases-fbtf2ddb74
        name: databases
      - emptyDir: {}
        name: socket
      - emptyDir: {}
        name: tmp
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: simulators
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: simulators
  serviceName: simulators
  template:
    metadata:
      labels:
        app.kubernetes.io/name: simulators
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --data=/data
        - --listen=0.0.0.0
        - --mailbox-port=8025
        - --factory-port=8090
        - --deliveries-to=http://gateway:8080/api/factory/deliveries
        - --payments-port=8091
        - --notifications-to=http://gateway:8080/api/payments/notifications
        env:
        - name: WINEMALL_REPLENISHMENT_DELIVERIES_SECRET
          valueFrom:
            secretKeyRef:
              key: deliveries-secret
              name: product-service
        - name: WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET
          valueFrom:
            secretKeyRef:
              key: deliveries-secret
              name: product-service
        image: ghcr.io/winemall/simulators:1.0.0
        livenessProbe:
          httpGet:
            path: /health
            port: payments
          periodSeconds: 10
          timeoutSeconds: 3
        name: simulators
        ports:
        - containerPort: 8025
          name: mailbox
        - containerPort: 8090
          name: factory
        - containerPort: 8091
          name: payments
        readinessProbe:
          httpGet:
            path: /health
            port: payments
          periodSeconds: 5
          timeoutSeconds: 3
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health
            port: payments
          periodSeconds: 2
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - emptyDir: {}
        name: tmp
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: valkey
  namespace: winemall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: valkey
  serviceName: valkey
  template:
    metadata:
      labels:
        app.kubernetes.io/component: primary
        app.kubernetes.io/name: valkey
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - valkey-server
        - /etc/valkey/valkey.conf
        image: valkey/valkey:9
        livenessProbe:
          periodSeconds: 10
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        name: valkey
        ports:
        - containerPort: 6379
          name: redis
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
          timeoutSeconds: 3
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 640Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 2
          tcpSocket:
            port: redis
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/valkey/valkey.conf
          name: settings
          subPath: valkey.conf
        - mountPath: /etc/valkey/auth
          name: auth
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
      - configMap:
          name: valkey-6ctg525hk5
        name: settings
      - name: auth
        secret:
          items:
          - key: auth.conf
            path: auth.conf
          secretName: valkey
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: coupon-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: notification-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: product-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: user-service
  namespace: winemall
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: coupon-service
  name: coupon-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: coupon-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: coupons-app
        envFrom:
        - configMapRef:
            name: coupon-service-database-4h558mg2kf
        image: ghcr.io/winemall/coupon-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: coupon-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: notification-service
  name: notification-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: notification-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: notifications-app
        envFrom:
        - configMapRef:
            name: notification-service-database-4h558mg2kf
        image: ghcr.io/winemall/notification-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: order-orchestrator
  name: order-orchestrator-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: order-orchestrator
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orchestrator-app
        envFrom:
        - configMapRef:
            name: order-orchestrator-database-4h558mg2kf
        image: ghcr.io/winemall/order-orchestrator:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-orchestrator
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: order-service
  name: order-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: order-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: orders-app
        envFrom:
        - configMapRef:
            name: order-service-database-4h558mg2kf
        image: ghcr.io/winemall/order-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: product-service
  name: product-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: product-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: products-app
        envFrom:
        - configMapRef:
            name: product-service-database-4h558mg2kf
        image: ghcr.io/winemall/product-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: product-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/component: migration
    app.kubernetes.io/name: user-service
  name: user-service-migration.1.0.0
  namespace: winemall
spec:
  backoffLimit: 20
  template:
    metadata:
      labels:
        app.kubernetes.io/component: migration
        app.kubernetes.io/name: user-service
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: WINEMALL_MIGRATIONS
          value: only
        - name: WINEMALL_POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: users-app
        envFrom:
        - configMapRef:
            name: user-service-database-4h558mg2kf
        image: ghcr.io/winemall/user-service:1.0.0
        name: service
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 20m
            memory: 384Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: user-service
      volumes:
      - emptyDir:
          sizeLimit: 128Mi
        name: tmp
  ttlSecondsAfterFinished: 604800
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: winemall
  namespace: winemall
spec:
  rules:
  - host: winemall.localhost
    http:
      paths:
      - backend:
          service:
            name: gateway
            port:
              name: http
        path: /
        pathType: Prefix
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coupon-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8084
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: coupon-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-all
  namespace: winemall
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: door
  namespace: winemall
spec:
  ingress:
  - from:
    - namespaceSelector: {}
      podSelector: {}
    ports:
    - port: 8080
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-simulators
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: simulators
    ports:
    - port: 8080
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: gateway
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kafka
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 9092
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: kafka
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - user-service
          - product-service
          - order-service
          - coupon-service
          - order-orchestrator
          - notification-service
        matchLabels:
          app.kubernetes.io/component: service
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: kafka
    ports:
    - port: 9092
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: names
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
  podSelector: {}
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8086
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-orchestrator
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  - ports:
    - port: 8083
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
  - ports:
    - port: 8084
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
  - ports:
    - port: 8085
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
  - ports:
    - port: 8086
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    ports:
    - port: 8085
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-orchestrator
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  - ports:
    - port: 8082
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8083
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: postgres
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/component
          operator: In
          values:
          - service
          - migration
        - key: app.kubernetes.io/name
          operator: In
          values:
          - user-service
          - product-service
          - order-service
          - coupon-service
          - order-orchestrator
          - notification-service
    ports:
    - port: 5432
  podSelector:
    matchLabels:
      app.kubernetes.io/name: postgres
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: product-service
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8081
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: user-service
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8082
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: simulators
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8080
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8025
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
    ports:
    - port: 8090
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
    ports:
    - port: 8091
  podSelector:
    matchLabels:
      app.kubernetes.io/name: simulators
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-kafka
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 9092
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: kafka
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - user-service
      - product-service
      - order-service
      - coupon-service
      - order-orchestrator
      - notification-service
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-postgres
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 5432
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: postgres
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: In
      values:
      - service
      - migration
    - key: app.kubernetes.io/name
      operator: In
      values:
      - user-service
      - product-service
      - order-service
      - coupon-service
      - order-orchestrator
      - notification-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-factory
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8090
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: simulators
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: product-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-mailbox
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8025
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: simulators
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: notification-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-the-payment-provider
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 8091
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: simulators
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: order-service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: to-valkey
  namespace: winemall
spec:
  egress:
  - ports:
    - port: 6379
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: primary
          app.kubernetes.io/name: valkey
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - gateway
      - order-service
      - coupon-service
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: user-service
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: gateway
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: product-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: coupon-service
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: order-orchestrator
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
          app.kubernetes.io/name: notification-service
    ports:
    - port: 8081
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: user-service
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: valkey
  namespace: winemall
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - gateway
          - order-service
          - coupon-service
        matchLabels:
          app.kubernetes.io/component: service
    ports:
    - port: 6379
  podSelector:
    matchLabels:
      app.kubernetes.io/component: primary
      app.kubernetes.io/name: valkey
  policyTypes:
  - Ingress
