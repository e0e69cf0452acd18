spring.application.name: product-service
server:
  port: 8082
  # A page of wines shrinks to a quarter, and has no secrets.
  compression: {enabled: true, mime-types: application/json}
winemall:
  database: products

resilience4j.circuitbreaker.instances.supplier:
  sliding-window-size: 20
  minimum-number-of-calls: 10
  failure-rate-threshold: 60
  wait-duration-in-open-state: 3s
  permitted-number-of-calls-in-half-open-state: 2
  # A 4xx response rejects one order, and is not an outage.
  ignore-exceptions: org.springframework.web.client.HttpClientErrorException
