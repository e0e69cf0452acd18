# A small cluster like ../small, with a pod for each service.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: winemall
resources:
  - ../../base
  - ../small/servers
  - network.yaml
components:
  - ../../release
  - ../../release/jobs
configMapGenerator:
  - name: gateway
    literals:
      # Proxies whose X-Forwarded-For is trusted: the network of the Ingress's pods.
      - WINEMALL_LIMITS_TRUSTEDPROXIES=10.0.0.0/8
  - name: kafka
    literals:
      - WINEMALL_KAFKA_SERVERS=kafka:9092
  # Every service gets these, and they override its own. Any setting of docs/settings.md but a secret can be added.
  - name: shop
    literals:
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
  - name: notification-service
    literals:
      - WINEMALL_MAIL_SES_ENDPOINT=http://simulators:8025
  - name: order-service
    behavior: merge
    literals:
      - WINEMALL_PAYMENTS_PROVIDER_URL=http://simulators:8091
  - name: product-service
    literals:
      - WINEMALL_REPLENISHMENT_FACTORY_URL=http://simulators:8090
  - name: user-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
  - name: product-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
  - name: order-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
  - name: coupon-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
  - name: order-orchestrator-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
  - name: notification-service-database
    literals:
      - WINEMALL_POSTGRES_ADDRESS=postgres:5432
patches:
  - target: {kind: Deployment, name: order-service}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET
          valueFrom:
            secretKeyRef: {name: product-service, key: deliveries-secret}
  - target: {kind: Deployment, labelSelector: app.kubernetes.io/component=service}
    patch: |-
      - {op: replace, path: /spec/replicas, value: 1}
      # Seven share what the one pod of ../small requests.
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 70m}
