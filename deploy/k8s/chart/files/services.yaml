# What each service is and needs. ChartTest compares this file with the code.
#
#   database         A service with a database also uses Kafka, and has a migration Job.
#   calls            The services to which it connects.
#   secrets          The keys that it gets from the shop's Secret.
#   optionalSecrets  The keys that it gets if they exist.
#   providers        Patterns for NAME=value. A setting that matches opens the network policy.
gateway:
  port: 8080
  # The usual port is public, so the metrics have another one.
  metricsPort: 8088
  redis: true
  calls: &all [user-service, product-service, order-service, coupon-service, order-orchestrator, notification-service]
  secrets: [WINEMALL_SERVICEKEYS]

user-service:
  port: 8081
  database: users
  calls: [order-service]
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_AUDITOR_SECRET, WINEMALL_KEYS_ENCRYPTIONSECRET, WINEMALL_ADMIN_PASSWORD]
  optionalSecrets: [WINEMALL_IDENTIFICATION_PORTONE_APISECRET, WINEMALL_PAYMENTS_PORTONE_APISECRET]
  providers:
    - WINEMALL_IDENTIFICATION_PORTONE_(CHANNELKEY|URL)=.+
    - WINEMALL_LOGIN_PROVIDERS_.+_(CLIENTID|ISSUER)=.+

product-service:
  port: 8082
  database: products
  calls: [user-service, order-service]
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_REPLENISHMENT_DELIVERIES_SECRET]
  providers:
    - WINEMALL_REPLENISHMENT_SUPPLIER_URL=.+

order-service:
  port: 8083
  database: orders
  redis: true
  calls: [user-service, product-service, coupon-service, order-orchestrator]
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_FIRSTCOME_RECEIPTKEY]
  optionalSecrets:
    - WINEMALL_ADDRESSSEARCH_JUSOKEY
    - WINEMALL_PAYMENTS_PORTONE_APISECRET
    - WINEMALL_PAYMENTS_PORTONE_WEBHOOKSECRET
    - WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET
    - WINEMALL_PAYMENTS_STRIPE_SECRETKEY
    - WINEMALL_PAYMENTS_STRIPE_WEBHOOKSECRET
  providers:
    - WINEMALL_PAYMENTS_(PORTONE_STOREID|STRIPE_PUBLISHABLEKEY|[A-Z]+_URL)=.+
    - WINEMALL_ADDRESSSEARCH_(PROVIDER=JUSO|JUSOURL=.+)
    - WINEMALL_BEACON_ENABLED=true

coupon-service:
  port: 8084
  database: coupons
  redis: true
  calls: [user-service]
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_FIRSTCOME_RECEIPTKEY]

# The last two collect dead letters from all services, including their own.
order-orchestrator:
  port: 8085
  database: orchestrator
  calls: *all
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_AUDITOR_SECRET]

notification-service:
  port: 8086
  database: notifications
  calls: *all
  secrets: [WINEMALL_SERVICEKEYS, WINEMALL_EMAIL_UNSUBSCRIBE_SECRET]
  optionalSecrets: [WINEMALL_EMAIL_SES_ACCESSKEY, WINEMALL_EMAIL_SES_SECRETKEY, WINEMALL_EMAIL_SMTP_PASSWORD]
  # templates/_network.tpl chooses between SES and SMTP.
  providers:
    - WINEMALL_EMAIL_(SES_ENDPOINT|FEEDBACK_.+)=.+
