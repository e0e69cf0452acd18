# The whole mall on one Docker engine: docker compose up --wait. See README.md.
name: winemall

# Without a limit, Docker keeps a container's log until the disk is full.
x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

x-container: &container
  # Only get-images pulls the shop's images, because those under localhost/ are in no registry.
  pull_policy: never
  logging: *logging
  restart: unless-stopped
  read_only: true
  # The native libraries of Netty, Conscrypt and libsodium are extracted there and loaded.
  tmpfs: /tmp:exec,size=64m
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]
  # Longer than a service needs to finish running requests.
  stop_grace_period: 45s
  mem_limit: ${WINEMALL_SERVICE_MEMORY:-512m}
  networks: [mall]

# Every service gets all of .env, so each setting has the one name that docs/reference/settings.md gives.
x-service: &service
  <<: *container
  env_file: ${WINEMALL_ENV_FILE:-.env}

# What applies unless .env says otherwise.
x-defaults: &defaults
  WINEMALL_POSTGRES_ADDRESS: ${WINEMALL_POSTGRES_ADDRESS:-postgres:5432}
  WINEMALL_KAFKA_SERVERS: ${WINEMALL_KAFKA_SERVERS:-kafka:9092}
  WINEMALL_SERVICES_USERSERVICE_ADDRESS: ${WINEMALL_SERVICES_USERSERVICE_ADDRESS:-http://user-service:8081}
  WINEMALL_SERVICES_PRODUCTSERVICE_ADDRESS: ${WINEMALL_SERVICES_PRODUCTSERVICE_ADDRESS:-http://product-service:8082}
  WINEMALL_SERVICES_ORDERSERVICE_ADDRESS: ${WINEMALL_SERVICES_ORDERSERVICE_ADDRESS:-http://order-service:8083}
  WINEMALL_SERVICES_COUPONSERVICE_ADDRESS: ${WINEMALL_SERVICES_COUPONSERVICE_ADDRESS:-http://coupon-service:8084}
  WINEMALL_SERVICES_ORDERORCHESTRATOR_ADDRESS: ${WINEMALL_SERVICES_ORDERORCHESTRATOR_ADDRESS:-http://order-orchestrator:8085}
  WINEMALL_SERVICES_NOTIFICATIONSERVICE_ADDRESS: ${WINEMALL_SERVICES_NOTIFICATIONSERVICE_ADDRESS:-http://notification-service:8086}
  WINEMALL_AUDIT_SCHEDULE_INTERVAL: ${WINEMALL_AUDIT_SCHEDULE_INTERVAL:-15m}
  WINEMALL_BACKUP_MONITORED: ${WINEMALL_BACKUP_MONITORED:-true}
  # Docker's networks: X-Forwarded-For of the container https is trusted.
  WINEMALL_LIMITS_TRUSTEDPROXIES: ${WINEMALL_LIMITS_TRUSTEDPROXIES:-172.16.0.0/12,192.168.0.0/16,fd00::/8}
  # A container keeps its name when it is started again, and Kafka gives it its partitions back at once.
  WINEMALL_MESSAGING_INSTANCEID: $${HOSTNAME}

# Hides the secrets of .env. Each service then names those that it needs; a name without a value passes it on.
# WINEMALL_SERVICEKEYS is not hidden, because all services need it.
x-no-secrets: &no-secrets
  SPRING_DATA_REDIS_PASSWORD: ""
  SPRING_DATA_REDIS_SENTINEL_PASSWORD: ""
  WINEMALL_ADDRESSSEARCH_JUSOKEY: ""
  WINEMALL_ADMIN_PASSWORD: ""
  WINEMALL_AUDITOR_SECRET: ""
  WINEMALL_BACKUP_S3_ACCESSKEY: ""
  WINEMALL_BACKUP_S3_SECRETKEY: ""
  WINEMALL_BACKUP_SECRET: ""
  WINEMALL_COUPONS_DATABASE_PASSWORD: ""
  WINEMALL_FIRSTCOME_RECEIPTKEY: ""
  WINEMALL_IDENTIFICATION_PORTONE_APISECRET: ""
  WINEMALL_KAFKA_PASSWORD: ""
  WINEMALL_KEYS_ENCRYPTIONSECRET: ""
  WINEMALL_LOGIN_PROVIDERS_KAKAO_ADMINKEY: ""
  WINEMALL_LOGIN_PROVIDERS_KAKAO_CLIENTSECRET: ""
  WINEMALL_LOGIN_PROVIDERS_NAVER_CLIENTSECRET: ""
  WINEMALL_EMAIL_SES_ACCESSKEY: ""
  WINEMALL_EMAIL_SES_SECRETKEY: ""
  WINEMALL_EMAIL_SMTP_PASSWORD: ""
  WINEMALL_EMAIL_UNSUBSCRIBE_SECRET: ""
  WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD: ""
  WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD: ""
  WINEMALL_ORDERS_DATABASE_PASSWORD: ""
  WINEMALL_PAYMENTS_PORTONE_APISECRET: ""
  WINEMALL_PAYMENTS_PORTONE_WEBHOOKSECRET: ""
  WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET: ""
  WINEMALL_PAYMENTS_STRIPE_SECRETKEY: ""
  WINEMALL_PAYMENTS_STRIPE_WEBHOOKSECRET: ""
  WINEMALL_POSTGRES_PASSWORD: ""
  WINEMALL_PRODUCTS_DATABASE_PASSWORD: ""
  WINEMALL_REDIS_PASSWORD: ""
  WINEMALL_REPLENISHMENT_DELIVERIES_SECRET: ""
  WINEMALL_SUPERUSER_DATABASE_PASSWORD: ""
  WINEMALL_USERS_DATABASE_PASSWORD: ""

x-redis: &redis
  SPRING_DATA_REDIS_HOST: ${SPRING_DATA_REDIS_HOST:-redis}
  SPRING_DATA_REDIS_PORT: ${SPRING_DATA_REDIS_PORT:-6379}
  SPRING_DATA_REDIS_PASSWORD: ${SPRING_DATA_REDIS_PASSWORD:-${WINEMALL_REDIS_PASSWORD:?see README.md}}
  # This has no default, because even an empty value would turn Sentinel on.
  SPRING_DATA_REDIS_SENTINEL_PASSWORD:

x-needs: &needs
  postgres: {condition: service_healthy}
  kafka: {condition: service_healthy}

x-pgbackrest: &pgbackrest
  image: localhost/winemall/pgbackrest/${WINEMALL_POSTGRES_IMAGE:-postgres:18.6}
  pull_policy: never
  restart: unless-stopped
  logging: *logging
  volumes:
    - postgres:/var/lib/postgresql
    - postgres-socket:/run/postgresql
    - ./postgres:/docker-entrypoint-initdb.d:ro
    - ./pgbackrest:/opt/backup:ro
    - ${WINEMALL_BACKUP_DIRECTORY:-./backups}:/backups
  networks: [mall]

x-repositories: &repositories
  WINEMALL_BACKUP_DAYS: ${WINEMALL_BACKUP_DAYS:-14}
  WINEMALL_BACKUP_SECRET: ${WINEMALL_BACKUP_SECRET:-}
  WINEMALL_BACKUP_S3_ENDPOINT: ${WINEMALL_BACKUP_S3_ENDPOINT:-}
  WINEMALL_BACKUP_S3_REGION: ${WINEMALL_BACKUP_S3_REGION:-}
  WINEMALL_BACKUP_S3_BUCKET: ${WINEMALL_BACKUP_S3_BUCKET:-}
  WINEMALL_BACKUP_S3_ACCESSKEY: ${WINEMALL_BACKUP_S3_ACCESSKEY:-}
  WINEMALL_BACKUP_S3_SECRETKEY: ${WINEMALL_BACKUP_S3_SECRETKEY:-}

services:
  postgres:
    <<: *pgbackrest
    build:
      context: pgbackrest
      args:
        BASE_IMAGE: ${WINEMALL_POSTGRES_IMAGE:-postgres:18.6}
    command:
      - postgres
      - --max_connections=200
      - --archive_mode=on
      - --archive_command=pgbackrest-archive %p
      # This applies only while the container `backup` is not running.
      - --archive_timeout=60
    environment:
      <<: *repositories
      # A segment ends every 45 seconds, and each is archived whole.
      POSTGRES_INITDB_ARGS: --wal-segsize=4
      POSTGRES_PASSWORD: ${WINEMALL_SUPERUSER_DATABASE_PASSWORD:?run ./make-env}
      USERS_PASSWORD: ${WINEMALL_USERS_DATABASE_PASSWORD:?see README.md}
      PRODUCTS_PASSWORD: ${WINEMALL_PRODUCTS_DATABASE_PASSWORD:?see README.md}
      ORDERS_PASSWORD: ${WINEMALL_ORDERS_DATABASE_PASSWORD:?see README.md}
      COUPONS_PASSWORD: ${WINEMALL_COUPONS_DATABASE_PASSWORD:?see README.md}
      ORCHESTRATOR_PASSWORD: ${WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD:?see README.md}
      NOTIFICATIONS_PASSWORD: ${WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD:?see README.md}
    shm_size: 256m
    stop_signal: SIGINT
    stop_grace_period: 30s
    healthcheck:
      # Over TCP, because it listens only on its socket until the databases are created.
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1, --username=postgres]
      interval: 5s
      start_period: 180s
      start_interval: 1s

  # Takes the daily base backups, and reports their state to the shop.
  backup:
    <<: *pgbackrest
    depends_on:
      postgres: {condition: service_healthy}
    entrypoint: [backup, schedule]
    # As process 1, the script would ignore the signal.
    init: true
    stop_signal: SIGTERM
    environment:
      <<: *repositories
      TZ: ${WINEMALL_SHOP_ZONE:-Asia/Seoul}
    healthcheck:
      test: [CMD, test, -e, /tmp/healthy]
      interval: 10s
      start_period: 60s
      start_interval: 1s
    mem_limit: 96m

  kafka:
    image: ${WINEMALL_KAFKA_IMAGE:-apache/kafka:4.4.0}
    restart: unless-stopped
    logging: *logging
    environment:
      CLUSTER_ID: ${WINEMALL_KAFKA_CLUSTER_ID:-d2luZW1hbGwtY29tcG9zZQ}
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CLIENTS://:9092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
      KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # The services create the topics with the right number of partitions.
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 4
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_OPTS: -XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError -XX:-CreateCoredumpOnCrash
      KAFKA_HEAP_OPTS: ${WINEMALL_KAFKA_HEAP:--Xmx512m -Xms512m}
    volumes:
      - kafka:/var/lib/kafka/data
    stop_grace_period: 30s
    healthcheck:
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/9092"]
      interval: 5s
      start_period: 180s
      start_interval: 1s
    networks: [mall]

  redis:
    image: ${WINEMALL_REDIS_IMAGE:-valkey/valkey:9.1.2}
    restart: unless-stopped
    logging: *logging
    command: [valkey-server, /etc/winemall/valkey.conf]
    configs:
      - source: valkey
        target: /etc/winemall/valkey.conf
    volumes:
      - redis:/data
    healthcheck:
      # An error that a password is missing counts as healthy, too.
      test: [CMD-SHELL, "valkey-cli ping 2>&1 | grep -q -e PONG -e NOAUTH"]
      interval: 5s
      start_period: 180s
      start_interval: 1s
    networks: [mall]

  # Simulates Amazon SES (and shows the emails), the supplier and the payment provider. It runs only if .env has the lines
  # of simulators.env.
  simulators:
    <<: *container
    profiles: [simulators]
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/simulators:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    mem_limit: ${WINEMALL_SIMULATORS_MEMORY:-288m}
    command:
      - --data=/data
      - --listen=0.0.0.0
      - --mailbox-port=8025
      - --supplier-port=8090
      - --deliveries-to=http://gateway:8080/api/supplier/deliveries
      - --payments-port=8091
      - --notifications-to=http://gateway:8080/api/payments/notifications
    ports:
      - ${WINEMALL_MAILBOX_AT:-127.0.0.1:8025}:8025
      - ${WINEMALL_SUPPLIER_AT:-127.0.0.1:8090}:8090
      - ${WINEMALL_PAYMENTS_AT:-127.0.0.1:8091}:8091
    environment:
      WINEMALL_REPLENISHMENT_DELIVERIES_SECRET:
      WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET:
    volumes: [simulators:/data]

  user-service:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/user-service:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    environment:
      <<: [*defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_USERS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_ADMIN_PASSWORD:
      WINEMALL_AUDITOR_SECRET:
      WINEMALL_IDENTIFICATION_PORTONE_APISECRET:
      WINEMALL_KEYS_ENCRYPTIONSECRET:
      WINEMALL_LOGIN_PROVIDERS_KAKAO_ADMINKEY:
      WINEMALL_LOGIN_PROVIDERS_KAKAO_CLIENTSECRET:
      WINEMALL_LOGIN_PROVIDERS_NAVER_CLIENTSECRET:
      WINEMALL_PAYMENTS_PORTONE_APISECRET:

  product-service:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/product-service:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    environment:
      <<: [*defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_PRODUCTS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_REPLENISHMENT_DELIVERIES_SECRET:

  order-service:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/order-service:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    # For WINEMALL_SHOP_TEXTS=/texts.
    volumes: [./texts:/texts:ro]
    environment:
      <<: [*redis, *defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_ORDERS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_ADDRESSSEARCH_JUSOKEY:
      WINEMALL_FIRSTCOME_RECEIPTKEY:
      WINEMALL_PAYMENTS_PORTONE_APISECRET:
      WINEMALL_PAYMENTS_PORTONE_WEBHOOKSECRET:
      WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET:
      WINEMALL_PAYMENTS_STRIPE_SECRETKEY:
      WINEMALL_PAYMENTS_STRIPE_WEBHOOKSECRET:

  coupon-service:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/coupon-service:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    environment:
      <<: [*redis, *defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_COUPONS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_FIRSTCOME_RECEIPTKEY:

  order-orchestrator:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/order-orchestrator:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    environment:
      <<: [*defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_ORCHESTRATOR_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_AUDITOR_SECRET:

  notification-service:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/notification-service:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    depends_on: *needs
    environment:
      <<: [*defaults, *no-secrets]
      WINEMALL_POSTGRES_PASSWORD: ${WINEMALL_NOTIFICATIONS_DATABASE_PASSWORD:?see README.md}
      WINEMALL_KAFKA_PASSWORD:
      WINEMALL_EMAIL_SES_ACCESSKEY:
      WINEMALL_EMAIL_SES_SECRETKEY:
      WINEMALL_EMAIL_SMTP_PASSWORD:
      WINEMALL_EMAIL_UNSUBSCRIBE_SECRET:

  gateway:
    <<: *service
    image: ${WINEMALL_REPOSITORY:-localhost/winemall}/gateway:${WINEMALL_TAG:-2.2.0-SNAPSHOT}
    ports: ["${WINEMALL_GATEWAY_AT:-127.0.0.1:8080}:8080"]
    # Enough for the 15,000 open pages that it accepts (docs/operations/operations.md).
    mem_limit: ${WINEMALL_GATEWAY_MEMORY:-1g}
    # For WINEMALL_SHOP_TEXTS=/texts.
    volumes: [./texts:/texts:ro]
    environment:
      <<: [*redis, *defaults, *no-secrets]

  # With COMPOSE_PROFILES=https: the gateway at https://$WINEMALL_HOST, with an automatically renewed certificate.
  https:
    image: ${WINEMALL_CADDY_IMAGE:-caddy:2.11.4}
    profiles: [https]
    restart: unless-stopped
    logging: *logging
    command: [caddy, reverse-proxy, --from, "${WINEMALL_HOST:-localhost}", --to, "gateway:8080"]
    ports:
      - ${WINEMALL_HTTP_AT:-80}:80
      - ${WINEMALL_HTTPS_AT:-443}:443
    volumes: [https:/data]
    # An open page costs Caddy about 90 kB, so this is enough for 10,000. Little of it is used without them.
    mem_limit: ${WINEMALL_HTTPS_MEMORY:-1280m}
    networks: [mall]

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
