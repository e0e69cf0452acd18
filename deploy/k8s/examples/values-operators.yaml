# A shop in three zones with all options, on the servers of cloudnative-pg.yaml and strimzi.yaml.
postgres:
  address: postgres-rw:5432
  ca: {secret: postgres-ca}
  peers:
    - podSelector: {matchLabels: {cnpg.io/cluster: postgres}}
kafka:
  address: winemall-kafka-bootstrap:9093
  authentication: certificate
  ca: {secret: winemall-cluster-ca-cert}
  peers:
    - podSelector: {matchLabels: {strimzi.io/name: winemall-kafka}}
redis:
  mode: sentinel
  address: sentinel-1.example.com:26379,sentinel-2.example.com:26379,sentinel-3.example.com:26379
  sentinel:
    password: {secret: redis}

strimzi: {enabled: true}
prometheus:
  enabled: true
  runbookUrl: https://git.example.com/winemall/blob/main/docs/operations/runbook.md
  platformAlerts: true
keda: {enabled: true}
envoyGateway:
  enabled: true
  annotations: {cert-manager.io/cluster-issuer: winemall}
pods: {requireZones: true}

services:
  notification-service:
    serviceAccountAnnotations:
      eks.amazonaws.com/role-arn: arn:aws:iam::000000000000:role/winemall-email

settings:
  WINEMALL_SHOP_URL: https://shop.example.com
  WINEMALL_ADMIN_EMAIL: admin@example.com
  WINEMALL_LIMITS_TRUSTEDPROXIES: 10.0.0.0/8
  WINEMALL_PAYMENTS_STRIPE_PUBLISHABLEKEY: pk_test_example
  WINEMALL_REPLENISHMENT_SUPPLIER_URL: https://supplier.example.com
  WINEMALL_EMAIL_FROM: shop@example.com
  WINEMALL_EMAIL_SES_REGION: ap-northeast-2
  WINEMALL_EMAIL_FEEDBACK_TOPICS: arn:aws:sns:ap-northeast-2:000000000000:emails
  WINEMALL_TRACING_SAMPLED: 0.01
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: http://collector.monitoring:4318/v1/traces
