# All services in one process, for a small server. COMPOSE_FILE=small.yaml in .env selects this file. See README.md.
# The limits of memory add up to less than 2 GB, if Caddy has few connections. For a release with
# thousands of open pages, see docs/operations/operations.md.
# The network, the volumes and their names are those of compose.yaml, so that either can follow the other.
name: winemall

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

services:
  postgres:
    extends: {file: compose.yaml, service: postgres}
    mem_limit: ${WINEMALL_POSTGRES_MEMORY:-288m}

  backup:
    extends: {file: compose.yaml, service: backup}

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
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/all-in-one:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    # Only get-images pulls it.
    pull_policy: never
    restart: unless-stopped
    logging: *logging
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
    # For WINEMALL_SHOP_TEXTS=/texts.
    volumes: [./texts:/texts:ro]
    # The shop gets all of .env, so each setting has the one name that docs/reference/settings.md gives.
    env_file: ${WINEMALL_ENV_FILE:-.env}
    environment:
      SERVER_ADDRESS: 127.0.0.1
      WINEMALL_POSTGRES_ADDRESS: ${WINEMALL_POSTGRES_ADDRESS:-postgres:5432}
      # The variable that is named after the service's database.
      WINEMALL_POSTGRES_PASSWORD: $${$${winemall.database}_password}
      USERS_PASSWORD: ${WINEMALL_USERS_DATABASE_PASSWORD:?see README.md}
      PRODUCTS_PASSWORD: ${WINEMALL_PRODUCTS_DATABASE_PASSWORD:?see README.md}
      ORDERS_PASSWORD: ${WINEMALL_ORDERS_DATABASE_PASSWORD:?see README.md}
      COUPONS_PASSWORD: ${WINEMALL_COUPONS_DATABASE_PASSWORD:?see README.md}
      ORCHESTRATOR_PASSWORD: ${WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD:?see README.md}
      NOTIFICATIONS_PASSWORD: ${WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD:?see README.md}
      # No service needs these secrets of .env.
      WINEMALL_BACKUP_S3_ACCESSKEY: ""
      WINEMALL_BACKUP_S3_SECRETKEY: ""
      WINEMALL_BACKUP_SECRET: ""
      WINEMALL_SUPERUSER_DATABASE_PASSWORD: ""
      WINEMALL_KAFKA_SERVERS: ${WINEMALL_KAFKA_SERVERS:-kafka:9092}
      # The first start creates all topics, which takes a slow server longer than the default.
      SPRING_KAFKA_ADMIN_OPERATIONTIMEOUT: ${SPRING_KAFKA_ADMIN_OPERATIONTIMEOUT:-60s}
      WINEMALL_MESSAGING_INSTANCEID: $${spring.application.name}
      SPRING_DATA_REDIS_HOST: ${SPRING_DATA_REDIS_HOST:-redis}
      SPRING_DATA_REDIS_PORT: ${SPRING_DATA_REDIS_PORT:-6379}
      SPRING_DATA_REDIS_PASSWORD: ${SPRING_DATA_REDIS_PASSWORD:-${WINEMALL_REDIS_PASSWORD:?see README.md}}
      # Docker's networks: X-Forwarded-For of the container https is trusted.
      WINEMALL_LIMITS_TRUSTEDPROXIES: ${WINEMALL_LIMITS_TRUSTEDPROXIES:-172.16.0.0/12,192.168.0.0/16,fd00::/8}
      WINEMALL_AUDIT_SCHEDULE_INTERVAL: ${WINEMALL_AUDIT_SCHEDULE_INTERVAL:-15m}
      WINEMALL_BACKUP_MONITORED: ${WINEMALL_BACKUP_MONITORED:-true}

configs:
  valkey:
    content: |
      appendonly yes
      dir /data
      requirepass ${WINEMALL_REDIS_PASSWORD:?see README.md}

networks:
  mall:
    # Without it, Docker forwards all IPv6 visitors from its own address, and they share one rate limit.
    enable_ipv6: ${WINEMALL_IPV6:-true}

volumes:
  postgres:
  postgres-socket:
  kafka:
  redis:
  simulators:
  https:
