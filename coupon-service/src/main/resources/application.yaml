spring:
  profiles.group.wide-limits: shared-address
  application.name: coupon-service
  flyway.locations: ["classpath:db/starter", "classpath:db/first-come", "classpath:${winemall.migrations-directory:db/migration}"]
  data.redis:
    host: 127.0.0.1
    port: 16379
    connect-timeout: 2s
    timeout: 2s
server.port: 8084
winemall:
  database: coupons
