spring.application.name: notification-service
# Apache's client is only for webhooks, and Spring would otherwise choose it for all calls.
spring.http.clients.imperative.factory: jdk
server.port: 8086
winemall:
  database: notifications
  email:
    ses:
      region: ap-northeast-2
