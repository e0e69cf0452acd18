# Read in addition to the service's own settings.
winemall.merchant:
  name: Test Cellar
  address: 1 Test Street, Seoul
  phone: "02-123-4567"
  email: shop@winemall.test
  representative: Jane Roe
  business-number: 123-45-67890
  mail-order-number: 2026-Seoul-0001
winemall.email:
  provider: SIMULATOR
  from: WineMall <no-reply@winemall.example>
  # Tests that send emails start a server of their own.
  ses.endpoint: http://127.0.0.1:1
# Tests advance the clock and count emails, so AlertsIT runs each evaluation itself.
winemall.alerts.enabled: false
