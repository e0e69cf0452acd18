# One small cluster with all services in one process, without TLS inside.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: winemall
resources:
  - ../../base/common
  - servers
  - network.yaml
  - shop.yaml
components:
  - ../../release
configMapGenerator:
  # Any setting of docs/settings.md but a secret can be added.
  - name: shop
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
      - WINEMALL_KAFKA_SERVERS=kafka:9092
      # The first start creates all topics, which takes a small cluster longer than the default.
      - SPRING_KAFKA_ADMIN_OPERATIONTIMEOUT=60s
      - SPRING_DATA_REDIS_HOST=valkey
      - SPRING_DATA_REDIS_PORT=6379
      # Proxies whose X-Forwarded-For is trusted: the network of the Ingress's pods.
      - WINEMALL_LIMITS_TRUSTEDPROXIES=10.0.0.0/8
      - WINEMALL_ADMIN_EMAIL=admin@winemall.example
      - WINEMALL_MAIL_SES_ENDPOINT=http://simulators:8025
      # The forwarded port of README.md; with an Ingress controller, the host of door.yaml.
      - WINEMALL_SHOP_URL=http://localhost:8080
      - WINEMALL_MERCHANT_NAME=WineMall
      - WINEMALL_MERCHANT_REPRESENTATIVE=Jane Roe
      - WINEMALL_MERCHANT_ADDRESS=1 Sejong-daero, Jung-gu, Seoul
      - WINEMALL_MERCHANT_PHONE=02-0000-0000
      - WINEMALL_MERCHANT_EMAIL=shop@winemall.example
      - WINEMALL_MERCHANT_BUSINESSNUMBER=000-00-00000
      - WINEMALL_MERCHANT_MAILORDERNUMBER=2026-Seoul-0000
      # The simulators make the shop a trial, and each page says so.
      - WINEMALL_PAYMENTS_PROVIDER_KIND=SIMULATOR
      - WINEMALL_IDENTIFICATION_AGENCY=SIMULATOR
      - WINEMALL_MAIL_PROVIDER=SIMULATOR
      - WINEMALL_MAIL_FROM=WineMall <no-reply@winemall.example>
      - WINEMALL_PAYMENTS_PROVIDER_URL=http://simulators:8091
      - WINEMALL_REPLENISHMENT_FACTORY_URL=http://simulators:8090
      - WINEMALL_AUDIT_SCHEDULE_INTERVAL=15m
patches:
  # These are for services in pods of their own.
  - patch: |-
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: valkey}
      $patch: delete
  - patch: |-
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: to-valkey}
      $patch: delete
