spring.application.name: user-service
server.port: 8081
winemall:
  database: users
  # One store at PortOne usually has the channels for both payments and identification.
  identification.portone:
    store-id: ${winemall.payments.portone.store-id:}
    api-secret: ${winemall.payments.portone.api-secret:}
