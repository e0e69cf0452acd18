# Production. Needs Strimzi, CloudNativePG, Gateway API, KEDA, Prometheus and External Secrets; see
# README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: winemall
resources:
  - ../../base
  - ../../valkey
  - ../../../monitoring
  - alerts.yaml
  - databases
  - door.yaml
  - kafka.yaml
  - network.yaml
  - platform-alerts.yaml
  - scaling.yaml
  - secrets.yaml
  - topics.yaml
  - users.yaml
  - valkey-replica.yaml
  - watching.yaml
components:
  - ../../release
  - ../../release/jobs
configMapGenerator:
  - name: kafka
    literals:
      - WINEMALL_KAFKA_SERVERS=winemall-kafka-bootstrap:9093
      - SPRING_KAFKA_SECURITY_PROTOCOL=SSL
      - SPRING_KAFKA_SSL_BUNDLE=kafka
      - SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_CERTIFICATE=file:/etc/winemall/kafka/user/user.crt
      - SPRING_SSL_BUNDLE_PEM_KAFKA_KEYSTORE_PRIVATEKEY=file:/etc/winemall/kafka/user/user.key
      - SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE=file:/etc/winemall/kafka/cluster/ca.crt
      # Strimzi creates the topics.
      - WINEMALL_MESSAGING_CREATETOPICS=false
  - name: gateway
    literals:
      # Proxies whose X-Forwarded-For is trusted: the network of the Gateway's proxies.
      - WINEMALL_LIMITS_TRUSTEDPROXIES=10.0.0.0/8
      # One request in a hundred is traced.
      - WINEMALL_TRACING_SAMPLED=0.01
  # Every service gets these, and they override its own. Any setting of docs/settings.md but a secret can be added.
  - name: shop
    literals:
      - WINEMALL_SHOP_URL=https://shop.winemall.example
      - WINEMALL_MERCHANT_NAME=WineMall
      - WINEMALL_MERCHANT_REPRESENTATIVE=Jane Roe
      - WINEMALL_MERCHANT_ADDRESS=1 Sejong-daero, Jung-gu, Seoul
      - WINEMALL_MERCHANT_PHONE=02-0000-0000
      - WINEMALL_MERCHANT_EMAIL=shop@winemall.example
      - WINEMALL_MERCHANT_BUSINESSNUMBER=000-00-00000
      - WINEMALL_MERCHANT_MAILORDERNUMBER=2026-Seoul-0000
      - WINEMALL_MAIL_FROM=WineMall <no-reply@winemall.example>
      # Add the account of a payment provider here (docs/payments.md). Without one, the shop takes no money.
  - name: notification-service
    literals:
      - WINEMALL_DEADLETTERDIGEST_OPERATIONSADDRESS=operations@winemall.example
      - WINEMALL_MAIL_SES_REGION=ap-northeast-2
      - WINEMALL_MAIL_FEEDBACK_TOPICS=arn:aws:sns:ap-northeast-2:000000000000:mails
  - name: product-service
    literals:
      - WINEMALL_REPLENISHMENT_FACTORY_URL=https://factory.winemall.example
  - name: user-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=users-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
  - name: product-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=products-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
  - name: order-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=orders-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
  - name: coupon-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=coupons-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
  - name: order-orchestrator-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=orchestrator-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
  - name: notification-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=notifications-rw:5432
      - WINEMALL_POSTGRES_PARAMETERS=&targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/winemall/postgres/ca.crt
patches:
  # The OpenTelemetry collector that receives traces.
  - target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: OTEL_EXPORTER_OTLP_TRACES_ENDPOINT
          value: http://collector.monitoring:4318/v1/traces
  # KEDA sets the number of instances.
  - target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
    patch: |-
      - {op: remove, path: /spec/replicas}
  # Spreads the instances of a service over the zones. Tainted nodes of a lost zone do not count, so
  # replacements start in the other zones.
  - target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
    patch: |-
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/nodeTaintsPolicy
        value: Honor
  # Certificates of PostgreSQL and Kafka, and the service's own for Kafka.
  - target: {labelSelector: "app.kubernetes.io/component in (service, migration), app.kubernetes.io/name != gateway"}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: postgres, mountPath: /etc/winemall/postgres, readOnly: true}
  - target: {labelSelector: "app.kubernetes.io/component = service, app.kubernetes.io/name != gateway"}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: kafka-user, mountPath: /etc/winemall/kafka/user, readOnly: true}
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: kafka-cluster, mountPath: /etc/winemall/kafka/cluster, readOnly: true}
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-cluster
          secret: {secretName: winemall-cluster-ca-cert, items: [{key: ca.crt, path: ca.crt}]}
  - target: {labelSelector: app.kubernetes.io/name=user-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: users-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: user-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-user-service
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
  - target: {labelSelector: app.kubernetes.io/name=product-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: products-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: product-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-product-service
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
  - target: {labelSelector: app.kubernetes.io/name=order-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: orders-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: order-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-order-service
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
  - target: {labelSelector: app.kubernetes.io/name=coupon-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: coupons-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: coupon-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-coupon-service
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
  - target: {labelSelector: app.kubernetes.io/name=order-orchestrator}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: orchestrator-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: order-orchestrator}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-order-orchestrator
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
  - target: {labelSelector: app.kubernetes.io/name=notification-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: postgres, secret: {secretName: notifications-ca, items: [{key: ca.crt, path: ca.crt}]}}
  - target: {kind: Deployment, name: notification-service}
    patch: |-
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: kafka-user
          secret:
            secretName: kafka-notification-service
            items: [{key: user.crt, path: user.crt}, {key: user.key, path: user.key}]
