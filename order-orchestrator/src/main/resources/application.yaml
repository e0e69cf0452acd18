spring.application.name: order-orchestrator
server.port: 8085
winemall:
  database: orchestrator
  auditor.users: ${winemall.services.user-service.address}
  dead-letters.services:
    user-service: ${winemall.services.user-service.address}
    product-service: ${winemall.services.product-service.address}
    order-service: ${winemall.services.order-service.address}
    coupon-service: ${winemall.services.coupon-service.address}
    order-orchestrator: http://127.0.0.1:${server.port}
    notification-service: ${winemall.services.notification-service.address}
  audit:
    users: ${winemall.auditor.users}
    products: ${winemall.services.product-service.address}
    orders: ${winemall.services.order-service.address}
    coupons: ${winemall.services.coupon-service.address}
    notifications: ${winemall.services.notification-service.address}
management.metrics.distribution.slo.winemall.saga.step: 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s, 10s
