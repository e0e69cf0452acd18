# A shop on servers that you already have, with the Secrets that ../README.md creates.
postgres:
  address: postgres.example.com:5432
  ca: {secret: servers-ca}
kafka:
  address: kafka-1.example.com:9093,kafka-2.example.com:9093
  ca: {secret: servers-ca}
  topics: {create: false}
redis:
  address: redis.example.com:6379
  ca: {secret: servers-ca}
networkPolicy:
  # Only the pods in the namespace of your proxy may connect to the gateway.
  proxies:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}
settings:
  WINEMALL_SHOP_URL: https://shop.example.com
  WINEMALL_ADMIN_EMAIL: admin@example.com
  # The network of your proxy, whose X-Forwarded-For is trusted.
  WINEMALL_LIMITS_TRUSTEDPROXIES: 10.0.0.0/8
