spring.application.name: notification-service
server.port: 8086
winemall:
  database: notifications
  mail:
    ses:
      region: ap-northeast-2
  dead-letter-digest:
    operations-address: operations@winemall.example
