# Defaults of all services. A service's application.yaml contains only what differs.
spring:
  threads.virtual.enabled: true
  # Number of scheduled tasks that can run at the same time.
  task.scheduling.pool.size: 8
  main.banner-mode: "off"
  # Longer than the longest request, which may wait for 30 s (Prefer: wait).
  lifecycle.timeout-per-shutdown-phase: 40s
  datasource:
    url: jdbc:postgresql://${winemall.postgres.address:127.0.0.1:15432}/${winemall.database}?reWriteBatchedInserts=true&ApplicationName=${spring.application.name}${winemall.postgres.parameters:}
    username: ${winemall.postgres.user:${winemall.database}}
    password: ${winemall.postgres.password:${winemall.database}}
    hikari:
      maximum-pool-size: 8
      minimum-idle: 2
      # During a database outage callers get 503 after this time.
      connection-timeout: 3000
      validation-timeout: 1000
      keepalive-time: 60000
      # Just below socketTimeout, after which the server would go on running a statement that the client has abandoned.
      connection-init-sql: set statement_timeout = '29s'
      data-source-properties:
        connectTimeout: 3
        # The longest wait for a silent server. A failover does not wait for it (ADR 80).
        socketTimeout: 30
        # Number of executions after which a statement is prepared on the server.
        prepareThreshold: 3
        # Otherwise the driver's exceptions quote the failed row or batch, and email addresses would reach the log.
        logServerErrorDetail: false
  # These settings apply to the services that depend on spring-boot-starter-data-jpa (ADR 13).
  jpa:
    open-in-view: false
    # Hibernate does not connect while it starts, because start caches are recorded without a database. Each service has a
    # test that validates the mappings instead.
    hibernate.ddl-auto: none
    properties:
      hibernate.boot.allow_jdbc_metadata_access: false
      jakarta.persistence.database-product-name: PostgreSQL
      jakarta.persistence.database-major-version: 18
      hibernate.jdbc.batch_size: 50
      # A failed statement is logged by the code that handles its exception.
      hibernate.jdbc.log.errors: false
      # Mappings are annotations and requests are validated by the controllers, so the start needs no XML parser and no
      # second validator.
      hibernate.xml_mapping_enabled: false
      jakarta.persistence.validation.mode: none
  # With JPA, this would turn an IllegalStateException of any @Repository class into a DataAccessException, which consumers
  # retry. JdbcClient and Spring Data's repositories translate their exceptions themselves.
  persistence.exceptiontranslation.enabled: false
  flyway:
    # The all-in-one process has a directory for each service.
    locations: ["classpath:db/starter", "classpath:${winemall.migrations-directory:db/migration}"]
    # Lets an older version start on the schema of a newer one, during a rolling update or a rollback. VersionGuards
    # rejects the data that it cannot handle.
    ignore-migration-patterns: ["*:future"]
    connect-retries: 20
    connect-retries-interval: 1s
  kafka:
    bootstrap-servers: ${winemall.kafka.servers:127.0.0.1:19092}
    # By default each of a client's metrics is also an MBean. Micrometer reads them without JMX.
    properties.metric.reporters: ""
    admin:
      # TopicProvisioner does this, and tries again after a failure.
      auto-create: false
      operation-timeout: 5s
    producer:
      acks: all
      # The records of a batch repeat their headers and field names.
      compression-type: lz4
      key-serializer: org.apache.kafka.common.serialization.StringSerializer
      value-serializer: org.apache.kafka.common.serialization.ByteArraySerializer
      properties:
        enable.idempotence: true
        max.in.flight.requests.per.connection: 5
        # Senders flush, so this only collects concurrent messages into one request.
        linger.ms: 5
        batch.size: 131072
        max.block.ms: 5000
        request.timeout.ms: 5000
        delivery.timeout.ms: 10000
        reconnect.backoff.max.ms: 1000
    consumer:
      key-deserializer: org.apache.kafka.common.serialization.StringDeserializer
      value-deserializer: org.apache.kafka.common.serialization.ByteArrayDeserializer
      auto-offset-reset: earliest
      enable-auto-commit: false
      isolation-level: read_uncommitted
      max-poll-records: 500
      properties:
        session.timeout.ms: 10000
        heartbeat.interval.ms: 3000
        # Longer than any poll takes. During an outage the consumer is paused and stays in its group.
        max.poll.interval.ms: 300000
        partition.assignment.strategy: org.apache.kafka.clients.consumer.CooperativeStickyAssignor
        reconnect.backoff.max.ms: 1000
        # Also the interval at which the heartbeat thread checks for work.
        retry.backoff.ms: 500
        # Consumers find added partitions within this time, before DelayedPartitioner uses them.
        metadata.max.age.ms: 5000
        # A broker would create the topic with its own numbers of partitions and replicas.
        allow.auto.create.topics: false
  jackson:
    default-property-inclusion: non_null
    deserialization:
      # Reject 1.5 or "1" where an integer is expected.
      accept-float-as-int: false
      fail-on-null-for-primitives: true
      fail-on-trailing-tokens: true
    mapper:
      allow-coercion-of-scalars: false
    datatype:
      enum:
        # Reject a number where an enum constant is expected.
        fail-on-numbers-for-enums: true
  mvc.problemdetails.enabled: false
  # Downloads get as long as the gateway gives them. Tomcat would cut them off after 30 s.
  mvc.async.request-timeout: 10m
  web.resources.add-mappings: false

server:
  shutdown: graceful
  # The gateway's X-Forwarded-For and X-Forwarded-Proto say where a request comes from.
  forward-headers-strategy: native
  error.include-message: never
  tomcat:
    # The gateway reuses its connections.
    max-keep-alive-requests: -1
    keep-alive-timeout: 60s
    max-connections: 8192
    accept-count: 1000
    mbeanregistry.enabled: false

management:
  endpoints.web.exposure.include: [health, info, prometheus, alerts]
  endpoint.health.probes.enabled: true
  endpoint.health.group:
    liveness.include: [livenessState, consumers]
    readiness.include: [readinessState, db]
  health.defaults.enabled: true
  # The gateway decides which requests are traced (winemall.tracing.sampled); scheduled tasks and probes are
  # not. Spans are exported to OTEL_EXPORTER_OTLP_TRACES_ENDPOINT, if it is set.
  tracing:
    sampling.probability: 0.0
    propagation.type: w3c
    baggage.enabled: false
    # Not used, and collecting them costs processor time.
    exemplars.include: none
  metrics.tags.service: ${spring.application.name}
  # Keeps a sorted list of running requests, which costs too much for each request.
  metrics.observations.ignored-meters: [long-task-timer]
  # Otherwise each run of a scheduled task creates a span that is never sampled.
  observations.enable.tasks.scheduled: false

springdoc:
  # The gateway joins these documents. Unless they are enabled explicitly, springdoc advises to switch them off.
  api-docs.enabled: true
  api-docs.path: /v3/api-docs
  # Without the paths that only other services use.
  paths-to-match: [/api/**, /.well-known/**]
  # Generates the OpenAPI document on the first request instead of at start.
  pre-loading-enabled: false
  default-produces-media-type: application/json
  # The components of a record such as Paging are query parameters, not one object.
  default-flat-param-object: true

logging:
  # Message first, then the fields.
  pattern.console: "%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level [%X{traceId:-}] %-30.-30logger{29} %msg %kvp%n%wEx"
  level:
    root: info
    org.apache.kafka: warn
    org.springframework.kafka: warn
    org.flywaydb: warn
    org.hibernate: warn
    org.springframework.data: warn
    org.springframework.orm: warn
    com.zaxxer.hikari: warn

winemall:
  # Addresses of the services.
  services:
    user-service.address: http://127.0.0.1:8081
    product-service.address: http://127.0.0.1:8082
    order-service.address: http://127.0.0.1:8083
    coupon-service.address: http://127.0.0.1:8084
    order-orchestrator.address: http://127.0.0.1:8085
    notification-service.address: http://127.0.0.1:8086
  tokens.keys: ${winemall.services.user-service.address}/.well-known/jwks.json
