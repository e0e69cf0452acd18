# Read in addition to the gateway's own settings.
winemall.merchant:
  name: Test "Cellar"
  representative: Jane Roe
  address: 1 Test Street, Seoul
  phone: "02-123-4567"
  email: shop@winemall.test
  business-number: 123-45-67890
  mail-order-number: 2026-Seoul-0001
# Tests cause errors on purpose, and count the requests that services receive.
winemall.alerts.enabled: false
