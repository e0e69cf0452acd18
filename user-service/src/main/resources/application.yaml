spring.application.name: user-service
server.port: 8081
winemall:
  database: users
