spring:
  profiles.group.wide-limits: shared-address
  application.name: gateway
  main:
    web-application-type: reactive
    banner-mode: "off"
  # Longer than the longest `Prefer: wait`, so that in-flight requests complete.
  lifecycle.timeout-per-shutdown-phase: 40s
  # Graceful shutdown has ended by then; the default waits for two more seconds.
  reactor.netty.shutdown-quiet-period: 0s
  web.resources.add-mappings: false
  # Settings are not refreshed at run time; a registry that can be takes a lock for each request.
  autoconfigure.exclude: io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerRefreshScopedRegistryAutoConfiguration
  data.redis:
    host: 127.0.0.1
    port: 16379
    # These are for connecting and for the probe. A request waits only for the BucketsTimeout.
    connect-timeout: 1s
    timeout: 2s
  jackson.default-property-inclusion: non_null
  cloud.gateway.server.webflux:
    route-filter-cache-enabled: true
    metrics.enabled: false
    observability.enabled: false
    # Headers of one hop (RFC 9110), and those that the gateway itself decides: what a client says
    # about its address, and what a service says about itself.
    filter.remove-hop-by-hop.headers:
      - connection
      - keep-alive
      - proxy-authenticate
      - proxy-authorization
      - proxy-connection
      - te
      - trailer
      - transfer-encoding
      - upgrade
      - expect
      - x-real-ip
      - x-service-key
      - tracestate
      - baggage
      - server
      - x-powered-by
      - x-xss-protection
      - x-content-type-options
      - x-frame-options
      - referrer-policy
      - strict-transport-security
      - x-request-id
    httpclient:
      connect-timeout: 1000
      max-header-size: 16KB
      pool:
        type: fixed
        max-connections: 8192
        acquire-timeout: 1000
        # Below the services' keep-alive-timeout of 60 s: a POST on a connection that the service is
        # about to close would fail, and must not be sent twice.
        max-idle-time: 30s
        # New instances behind a service's one address get their share of connections, too.
        max-life-time: 60s
        eviction-interval: 10s
        leasing-strategy: lifo

server:
  port: 8080
  shutdown: graceful
  http2.enabled: false
  # See ClientAddressResolver.
  forward-headers-strategy: none
  max-http-request-header-size: 16KB
  netty:
    max-initial-line-length: 8KB
    # Above the two minutes for which Caddy reuses an idle connection. The proxy has to close first,
    # because it answers a POST on a connection that is being closed with 502.
    idle-timeout: 150s

resilience4j.circuitbreaker:
  configs.default:
    sliding-window-size: 20
    minimum-number-of-calls: 10
    failure-rate-threshold: 50
    wait-duration-in-open-state: 1s
    permitted-number-of-calls-in-half-open-state: 3
    # A breaker that gets too few trial calls closes by itself. It would otherwise admit only three
    # requests of a spike that comes long after an outage. The wait is longer than the timeouts of
    # orders and payments, so trial calls that hang open it again first.
    automatic-transition-from-open-to-half-open-enabled: true
    max-wait-duration-in-half-open-state: 30s
    transition-to-state-after-wait-duration: closed
    writable-stack-trace-enabled: false
    # See LoadBalancer.
    ignore-exceptions: com.winemall.gateway.routing.UncountedFailureException

management:
  # The metrics are served by MetricsServer.
  endpoints.web.exposure.include: [health]
  endpoints.web.discovery.enabled: false
  endpoint.health.probes.enabled: true
  # Ready without Redis and without services: the gateway returns 503 for them.
  endpoint.health.group.readiness.include: [readinessState]
  tracing:
    sampling.probability: ${winemall.tracing.sampled:0.0}
    propagation.type: w3c
    baggage.enabled: false
    # Each meter would look for a trace eleven times a second.
    exemplars.include: none
  # Clients do not decide which requests are recorded, whatever their traceparent's flags.
  opentelemetry.tracing.sampler: trace-id-ratio
  # See RequestTracingFilter.
  observations.enable.http.server.requests: false
  metrics:
    tags.service: ${spring.application.name}
    distribution.slo.http.server.requests: 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s

logging:
  pattern.console: "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %5p [%15.15t] %-36.36logger{35} : %m %kvp%n%wEx"
  level:
    root: info
    # UpstreamErrorFilter logs each failed call in one line.
    reactor.netty: error
    io.lettuce: error
    # Spring Cloud Gateway's own settings use @Valid in a way that the validator has deprecated.
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error

winemall:
  services:
    user-service.address: http://127.0.0.1:8081
    product-service.address: http://127.0.0.1:8082
    order-service.address: http://127.0.0.1:8083
    coupon-service.address: http://127.0.0.1:8084
    order-orchestrator.address: http://127.0.0.1:8085
    notification-service.address: http://127.0.0.1:8086
  # How many requests a service gets at a time. The others are queued, see ServiceBulkhead.
  requests-at-once-max:
    ordinary: 32
    credentials: 16
    hashing: 16
    checkout: 64
    payment: 128
    webhook: 16
    logs: 32
  tokens.keys: ${winemall.services.user-service.address}/.well-known/jwks.json
  limits:
    ordinary:
      person: {rate: 20, burst: 60}
      address: {rate: 200, burst: 600}
    credentials:
      person: {rate: 1, burst: 10}
      address: {rate: 1, burst: 20}
