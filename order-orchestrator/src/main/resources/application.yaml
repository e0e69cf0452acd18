spring.application.name: order-orchestrator
server.port: 8085
winemall:
  database: orchestrator
management.metrics.distribution.slo.winemall.saga.step: 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s, 10s
