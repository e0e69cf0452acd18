# All services in one process, for a small server: docker compose -f small.yaml up --wait. See README.md.
# The limits of memory add up to less than 2 GB, if Caddy has few connections. For a release with
# thousands of open pages, see docs/operations.md.
# The network, the volumes and their names are those of compose.yaml, so that either can follow the other.
name: winemall

services:
  postgres:
    extends: {file: compose.yaml, service: postgres}
    mem_limit: ${WINEMALL_POSTGRES_MEMORY:-288m}

  kafka:
    extends: {file: compose.yaml, service: kafka}
    environment:
      KAFKA_HEAP_OPTS: ${WINEMALL_KAFKA_HEAP:--Xmx192m -Xms192m}
      # The default is 128 MB.
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 16777216
    mem_limit: ${WINEMALL_KAFKA_MEMORY:-352m}

  redis:
    extends: {file: compose.yaml, service: redis}
    mem_limit: 48m

  simulators:
    extends: {file: compose.yaml, service: simulators}

  https:
    extends: {file: compose.yaml, service: https}

  shop:
    image: ${WINEMALL_REPOSITORY:-winemall}/all-in-one:${WINEMALL_TAG:-1.0.0-SNAPSHOT}
    restart: unless-stopped
    read_only: true
    tmpfs: /tmp:exec,size=64m
    cap_drop: [ALL]
    security_opt: [no-new-privileges:true]
    stop_grace_period: 45s
    # The image's health check, with a longer start period for slow servers.
    healthcheck: {start_period: 600s, start_interval: 1s}
    mem_limit: ${WINEMALL_SHOP_MEMORY:-960m}
    depends_on:
      postgres: {condition: service_healthy}
      kafka: {condition: service_healthy}
    command: ["--gateway:server.address=0.0.0.0"]
    ports: ["${WINEMALL_GATEWAY_AT:-127.0.0.1:8080}:8080"]
    networks:
      mall:
        aliases: [gateway]
    environment:
      SERVER_ADDRESS: 127.0.0.1
      SPRING_PROFILES_ACTIVE: ${WINEMALL_PROFILES-}
      WINEMALL_POSTGRES_ADDRESS: postgres:5432
      # The variable that is named after the service's database.
      WINEMALL_POSTGRES_PASSWORD: $${$${winemall.database}_password}
      USERS_PASSWORD: ${WINEMALL_USERS_DATABASE_PASSWORD:?see README.md}
      PRODUCTS_PASSWORD: ${WINEMALL_PRODUCTS_DATABASE_PASSWORD:?see README.md}
      ORDERS_PASSWORD: ${WINEMALL_ORDERS_DATABASE_PASSWORD:?see README.md}
      COUPONS_PASSWORD: ${WINEMALL_COUPONS_DATABASE_PASSWORD:?see README.md}
      ORCHESTRATOR_PASSWORD: ${WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD:?see README.md}
      NOTIFICATIONS_PASSWORD: ${WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_SERVERS: kafka:9092
      # The first start creates all topics, which takes a slow server longer than the default.
      SPRING_KAFKA_ADMIN_OPERATIONTIMEOUT: 60s
      WINEMALL_MESSAGING_INSTANCEID: $${spring.application.name}
      SPRING_DATA_REDIS_HOST: redis
      SPRING_DATA_REDIS_PORT: 6379
      SPRING_DATA_REDIS_PASSWORD: ${WINEMALL_REDIS_PASSWORD:?see README.md}
      WINEMALL_LIMITS_REDIS: redis://:${WINEMALL_REDIS_PASSWORD:?see README.md}@redis:6379
      # Docker's networks: X-Forwarded-For of the container https is trusted.
      WINEMALL_LIMITS_TRUSTEDPROXIES: ${WINEMALL_TRUSTED_PROXIES:-172.16.0.0/12,192.168.0.0/16}
      WINEMALL_FIRSTCOME_RECEIPTKEY: ${WINEMALL_RECEIPT_KEY:?see README.md}
      WINEMALL_KEYS_ENCRYPTIONSECRET: ${WINEMALL_KEYS_ENCRYPTION_SECRET:?see README.md}
      WINEMALL_AUDITOR_SECRET: ${WINEMALL_AUDITOR_SECRET:?see README.md}
      WINEMALL_ADMIN_EMAIL: ${WINEMALL_ADMIN_EMAIL:?see README.md}
      WINEMALL_ADMIN_PASSWORD: ${WINEMALL_ADMIN_PASSWORD:?see README.md}
      WINEMALL_LOGIN_PROVIDERS_KAKAO_CLIENTID:
      WINEMALL_LOGIN_PROVIDERS_KAKAO_CLIENTSECRET:
      WINEMALL_LOGIN_PROVIDERS_NAVER_CLIENTID:
      WINEMALL_LOGIN_PROVIDERS_NAVER_CLIENTSECRET:
      WINEMALL_REPLENISHMENT_FACTORY_URL: ${WINEMALL_FACTORY_URL:-http://simulators:8090}
      WINEMALL_REPLENISHMENT_DELIVERIES_SECRET: ${WINEMALL_DELIVERIES_SECRET:?see README.md}
      WINEMALL_PAYMENTS_PROVIDER_URL: ${WINEMALL_PAYMENTS_URL:-http://simulators:8091}
      WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET: ${WINEMALL_DELIVERIES_SECRET:?see README.md}
      WINEMALL_ORDERS_PAYMENTWINDOW: ${WINEMALL_PAYMENT_WINDOW:-5m}
      WINEMALL_ORDERS_RESERVATIONWINDOW: ${WINEMALL_RESERVATION_WINDOW:-24h}
      WINEMALL_AUDIT_SCHEDULE_INTERVAL: ${WINEMALL_AUDIT_INTERVAL:-15m}
      WINEMALL_MAIL_UNSUBSCRIBE_SECRET: ${WINEMALL_UNSUBSCRIBE_SECRET:?see README.md}
      WINEMALL_SHOP_URL: ${WINEMALL_SHOP-}
      WINEMALL_MAIL_FROM: ${WINEMALL_MAIL_FROM:-WineMall <no-reply@winemall.example>}
      WINEMALL_SHOP_COUNTRY: ${WINEMALL_COUNTRY:-KR}
      WINEMALL_MERCHANT_NAME: ${WINEMALL_MERCHANT_NAME:-WineMall}
      WINEMALL_MERCHANT_REPRESENTATIVE: ${WINEMALL_MERCHANT_REPRESENTATIVE:-Jane Roe}
      WINEMALL_MERCHANT_ADDRESS: ${WINEMALL_MERCHANT_ADDRESS:-1 Sejong-daero, Jung-gu, Seoul}
      WINEMALL_MERCHANT_PHONE: ${WINEMALL_MERCHANT_PHONE:-02-0000-0000}
      WINEMALL_MERCHANT_EMAIL: ${WINEMALL_MERCHANT_EMAIL:-shop@winemall.example}
      WINEMALL_MERCHANT_BUSINESSNUMBER: ${WINEMALL_MERCHANT_BUSINESS_NUMBER:-000-00-00000}
      WINEMALL_MERCHANT_MAILORDERNUMBER: ${WINEMALL_MERCHANT_MAIL_ORDER_NUMBER:-2026-Seoul-0000}
      WINEMALL_RESTOCK_SUBSCRIBEOUTOFSTOCK: ${WINEMALL_RESTOCK_NOTICES:-false}
      WINEMALL_MAIL_PERSECOND: ${WINEMALL_MAILS_PER_SECOND:-200}
      WINEMALL_MAIL_SES_ENDPOINT: ${WINEMALL_SES_ENDPOINT-http://simulators:8025}
      WINEMALL_MAIL_SES_ACCESSKEY: ${WINEMALL_SES_ACCESS_KEY-mailbox}
      WINEMALL_MAIL_SES_SECRETKEY: ${WINEMALL_SES_SECRET_KEY-mailbox}
      WINEMALL_DEADLETTERDIGEST_OPERATIONSADDRESS: ${WINEMALL_OPERATIONS_ADDRESS:-operations@winemall.example}
      WINEMALL_TRACING_SAMPLED: ${WINEMALL_TRACING_SAMPLED:-0.0}
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:

  # Copies all databases into the directory backups each day.
  backup:
    image: ${WINEMALL_POSTGRES_IMAGE:-postgres:18}
    restart: unless-stopped
    # PostgreSQL allows replication connections from localhost only.
    network_mode: service:postgres
    depends_on:
      postgres: {condition: service_healthy}
    entrypoint: [backup, daily]
    environment:
      PGPASSWORD: ${WINEMALL_POSTGRES_PASSWORD:?see README.md}
    volumes:
      - ./backup:/usr/local/bin/backup:ro
      - ${WINEMALL_BACKUPS:-./backups}:/backups
    mem_limit: 32m

configs:
  valkey:
    content: |
      appendonly yes
      dir /data
      requirepass ${WINEMALL_REDIS_PASSWORD:?see README.md}

networks:
  mall:

volumes:
  postgres:
  kafka:
  redis:
  simulators:
  https:
