# These secrets are public, so that the service rejects them without this profile.
winemall.email:
  from: WineMall <no-reply@winemall.example>
  per-second: 200
  unsubscribe.secret: these-links-are-for-the-local-mall-only
  ses.endpoint: http://127.0.0.1:8025
  # The simulator of SES also plays SNS.
  feedback:
    topics: ["arn:aws:sns:ap-northeast-2:000000000000:emails"]
    endpoint: http://127.0.0.1:8025
winemall.restock.subscribe-out-of-stock: true
winemall.merchant:
  name: WineMall (local)
  address: 1 Sejong-daero, Jung-gu, Seoul
  phone: "02-0000-0000"
  email: shop@winemall.local
  representative: Jane Roe
  business-number: 000-00-00000
  mail-order-number: 2026-Seoul-0000
# Demos and tests stop services and advance the clock on purpose.
winemall.alerts.enabled: false
winemall.webhooks.private-networks: ["127.0.0.0/8", "::1/128"]
