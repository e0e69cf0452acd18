# Each simulator is an application of its own, with its name as profile.
listen: 127.0.0.1
# Keeps everything that has to survive a restart.
data: .winemall/data

server:
  address: ${listen}
  tomcat.accept-count: 1024
spring:
  main.banner-mode: off
  threads.virtual.enabled: true
  # Requests that a simulator delays on purpose are cut off when it stops.
  lifecycle.timeout-per-shutdown-phase: 1s
  datasource:
    # A commit is with the operating system before it returns, so `kill -9` loses nothing.
    url: jdbc:sqlite:${data}/${spring.application.name}.db?journal_mode=WAL&synchronous=NORMAL
    # SQLite has one writer at a time. With one connection transactions never wait inside of each other.
    hikari.maximum-pool-size: 1
  sql.init:
    mode: always
    schema-locations: classpath:schema/${spring.application.name}.sql
  jackson:
    default-property-inclusion: non_null
    factory.constraints.read.max-document-length: 1048576
    mapper.allow-coercion-of-scalars: false
    deserialization:
      accept-float-as-int: false
      fail-on-unknown-properties: true
  web.resources.add-mappings: false
  mvc.formcontent.filter.enabled: false
logging:
  pattern.console: "%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %-30.-30logger{29} %msg %kvp%n%wEx"
  level:
    root: warn
    com.winemall: info
    org.springframework.web: error
behaviour:
  delay: 0s

---
spring:
  config.activate.on-profile: mailbox
  application.name: mailbox
  web.resources:
    add-mappings: true
    static-locations: classpath:/mailbox/
  # A bounded thread pool is the bulkhead: four instances of notification-service send 1,024
  # emails at once, which would exhaust the heap while they wait for SQLite.
  threads.virtual.enabled: false
server:
  port: ${mailbox-port}
  tomcat.threads.max: 256
# Receives what SES reports about emails that bounced, and complaints.
feedback-to: http://127.0.0.1:8080/api/ses/notifications

---
spring:
  config.activate.on-profile: supplier
  application.name: supplier
server.port: ${supplier-port}
deliveries-to: http://127.0.0.1:8080/api/supplier/deliveries
# The default is the local mall's, and no secret.
deliveries-secret: ${WINEMALL_REPLENISHMENT_DELIVERIES_SECRET:whsec_dGhlc2UgZGVsaXZlcmllcyBhcmUgZm9yIHRoZSBsb2NhbCBtYWxsIG9ubHk=}
# Slow and unreliable on purpose: product-service has to cope with that.
behaviour:
  delay: 1s
  failure-rate: 0.1

---
spring:
  config.activate.on-profile: payments
  application.name: payments
server.port: ${payments-port}
pages-at: http://localhost:${payments-port}
notifications-to: http://127.0.0.1:8080/api/payments/notifications
# The default is the local mall's, and no secret.
notifications-secret: ${WINEMALL_PAYMENTS_PROVIDER_WEBHOOKSECRET:whsec_dGhlc2UgcGF5bWVudHMgYXJlIGZvciB0aGUgbG9jYWwgbWFsbCBvbmx5}
notify-after: 3s

---
spring:
  config.activate.on-profile: beacon
  application.name: beacon
server.port: ${beacon-port}
