winemall.cors.allowed-origins: ["http://localhost:[*]", "http://127.0.0.1:[*]"]
winemall.merchant:
  name: WineMall (local)
  representative: Jane Roe
  address: 1 Sejong-daero, Jung-gu, Seoul
  phone: "02-0000-0000"
  email: shop@winemall.local
  business-number: 000-00-00000
  mail-order-number: 2026-Seoul-0000
# Records the requests whose traceparent ends in 01.
management.opentelemetry.tracing.sampler: parent-based-trace-id-ratio
# Demos and tests stop services on purpose.
winemall.alerts.enabled: false
