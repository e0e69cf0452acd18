spring.application.name: notification-service
server.port: 8086
winemall:
  database: notifications
  mail:
    ses:
      region: ap-northeast-2
  lookups:
    orders: ${winemall.services.order-service.address}
    products: ${winemall.services.product-service.address}
  dead-letter-digest:
    operations-address: operations@winemall.example
    services:
      user-service: ${winemall.services.user-service.address}
      product-service: ${winemall.services.product-service.address}
      order-service: ${winemall.services.order-service.address}
      coupon-service: ${winemall.services.coupon-service.address}
      order-orchestrator: ${winemall.services.order-orchestrator.address}
      notification-service: ${winemall.services.notification-service.address}
