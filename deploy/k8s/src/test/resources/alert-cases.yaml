# Cases for `promtool test rules`, which AlertRulesTest runs. Each rule of deploy/monitoring/alerts.yaml and of
# chart/files/platform-alerts.yaml needs a moment at which it fires, and one at which it does not. Rules are evaluated every minute.
#
# "1x5" is the value 1 six times, and "0+2x3" is 0 2 4 6. Quote "0x5", which YAML reads as a hexadecimal number.
#
# A case describes one shop, without a namespace. AlertRulesTest also runs it in two namespaces at once, beside this shop,
# which has whatever could hide another shop's fault.
healthy_shop:
  - {series: 'up{job="winemall/gateway"}', values: 1x300}
  - {series: 'up{job="winemall/user-service"}', values: 1x300}
  - {series: 'up{job="winemall/product-service"}', values: 1x300}
  - {series: 'up{job="winemall/order-service"}', values: 1x300}
  - {series: 'up{job="winemall/coupon-service"}', values: 1x300}
  - {series: 'up{job="winemall/order-orchestrator"}', values: 1x300}
  - {series: 'up{job="winemall/notification-service"}', values: 1x300}
  - {series: 'winemall_dead_letters', values: "0x300"}
  - {series: 'winemall_audit_holds{rule="HELD_MATCHES_HOLDS"}', values: 1x300}
  - {series: 'winemall_sagas_open', values: "0x300"}
  - {series: 'http_server_requests_seconds_count{service="gateway",status="200",backpressure="false"}', values: 0+100000x300}
  - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{job="orders"}', values: 86400x300}
  - {series: 'cnpg_pg_stat_archiver_last_archived_time{job="orders"}', values: 86400x300}
  - {series: 'cnpg_pg_replication_streaming_replicas{job="orders"}', values: 2x300}
  - {series: 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="orders-1"}', values: 90x300}
  - {series: 'kube_pod_status_ready{pod="valkey-0",condition="true"}', values: 1x300}
  - {series: 'kube_job_status_succeeded{job_name="broken"}', values: 1x300}
  - {series: 'strimzi_certificate_expiration_timestamp_ms{type="cluster_ca"}', values: 31536000000x300}

tests:
  - name: "DeadLettersWaiting: a letter that waits for a minute is counted once, however many instances report it"
    interval: 1m
    input_series:
      - {series: 'winemall_dead_letters{service="order-service",topic="order.outcomes",consumer="orders",instance="a"}', values: 0 3x5}
      - {series: 'winemall_dead_letters{service="order-service",topic="order.outcomes",consumer="orders",instance="b"}', values: 0 3x5}
    alert_rule_test:
      - {alertname: DeadLettersWaiting, eval_time: 1m}
      - alertname: DeadLettersWaiting
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service, topic: order.outcomes, consumer: orders}
            exp_annotations: {summary: "3 dead letters from order.outcomes are waiting in order-service (orders)"}

  - name: "DeadLetterMetricsMissing: the last service stops reporting"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1x7}
      - {series: 'winemall_dead_letters', values: 0 0 stale}
    alert_rule_test:
      - {alertname: DeadLetterMetricsMissing, eval_time: 6m}
      - alertname: DeadLetterMetricsMissing
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Dead-letter metrics are missing"}

  - name: "AuditInvariantBroken: a rule that is broken for one run does not page, and one that stays broken does"
    interval: 1m
    input_series:
      - {series: 'winemall_audit_holds{rule="HELD_MATCHES_HOLDS"}', values: 1 0 1 0x5}
    alert_rule_test:
      - {alertname: AuditInvariantBroken, eval_time: 2m}
      - alertname: AuditInvariantBroken
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: page, rule: HELD_MATCHES_HOLDS}
            exp_annotations: {summary: "Invariant broken: HELD_MATCHES_HOLDS"}

  - name: "AuditStale: three audits are missed"
    interval: 1m
    input_series:
      - {series: 'winemall_audit_age_seconds', values: 2700 2760}
    alert_rule_test:
      - {alertname: AuditStale, eval_time: 0m}
      - alertname: AuditStale
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "The last audit was 46m 0s ago"}

  - name: "AuditMissing: no audit has run for half an hour"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1x30}
    alert_rule_test:
      - {alertname: AuditMissing, eval_time: 29m}
      - alertname: AuditMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "Audit results are missing"}

  - name: "EmailComplaints: bounces are no complaints"
    interval: 1m
    input_series:
      - {series: 'winemall_email_feedback_total{kind="BOUNCE"}', values: 0+1x5}
      - {series: 'winemall_email_feedback_total{kind="COMPLAINT"}', values: 0 0 0 1 1}
    alert_rule_test:
      - {alertname: EmailComplaints, eval_time: 2m}
      - alertname: EmailComplaints
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "Recipients reported emails as spam; too many complaints suspend the SES account"}

  - name: "PoolDrift: a drift stays"
    interval: 1m
    input_series:
      - {series: 'winemall_pool_drift{service="order-service"}', values: 0 2x3}
    alert_rule_test:
      - {alertname: PoolDrift, eval_time: 1m}
      - alertname: PoolDrift
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page, service: order-service}
            exp_annotations: {summary: "Redis and PostgreSQL differ by 2 units in a pool of order-service; the pool is paused"}

  - name: "DatabaseDataLoss: one instance has noticed it, and the alert lasts until it is resolved"
    interval: 1m
    input_series:
      - {series: 'winemall_database_data_loss{service="product-service",instance="a"}', values: 0 1x90 0}
      - {series: 'winemall_database_data_loss{service="product-service",instance="b"}', values: "0x92"}
    alert_rule_test:
      - {alertname: DatabaseDataLoss, eval_time: 92m}
      - alertname: DatabaseDataLoss
        eval_time: 91m
        exp_alerts:
          - exp_labels: {severity: page, service: product-service}
            exp_annotations: {summary: "The product-service database has lost committed transactions"}

  - name: "ClockSkew: Redis is three minutes behind, and PostgreSQL within the limit"
    interval: 1m
    input_series:
      - {series: 'winemall_clock_offset_seconds{service="order-service",instance="a",server="Redis"}', values: 0 -180 -180 -180}
      - {series: 'winemall_clock_offset_seconds{service="order-service",instance="a",server="PostgreSQL"}', values: 2x3}
    alert_rule_test:
      - {alertname: ClockSkew, eval_time: 1m}
      - alertname: ClockSkew
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page, service: order-service, instance: a, server: Redis}
            exp_annotations: {summary: "Clock skew between Redis and order-service a is 3m 0s"}

  - name: "BackupStale: one instance reports it"
    interval: 1m
    input_series:
      - {series: 'winemall_backup_stale{instance="a"}', values: 0 1}
      - {series: 'winemall_backup_stale{instance="b"}', values: 0 0}
    alert_rule_test:
      - {alertname: BackupStale, eval_time: 0m}
      - alertname: BackupStale
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "Backups are out of date; a restore would lose recent orders"}

  - name: "BackupNotOffSite: the copy is missing for ten minutes"
    interval: 1m
    input_series:
      - {series: 'winemall_backup_off_site_missing', values: 1x10}
    alert_rule_test:
      - {alertname: BackupNotOffSite, eval_time: 9m}
      - alertname: BackupNotOffSite
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Backups exist only on the server, and would be lost with it"}

  - name: "DiskFilling: a disk reaches the limit"
    interval: 1m
    input_series:
      - {series: 'winemall_disk_used_ratio', values: 0.84 0.85}
    alert_rule_test:
      - {alertname: DiskFilling, eval_time: 0m}
      - alertname: DiskFilling
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "The disk of the database or of its backups is 85% full"}

  - name: "ServiceDown: a new instance that is still starting is ignored, and one that has responded before is not"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/gateway",instance="old"}', values: 1x3 0x3}
      - {series: 'up{job="winemall/gateway",instance="well"}', values: 1x7}
      - {series: 'up{job="winemall/gateway",instance="new"}', values: "0x7"}
    alert_rule_test:
      - {alertname: ServiceDown, eval_time: 3m}
      - alertname: ServiceDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: page, job: winemall/gateway, instance: old}
            exp_annotations: {summary: "winemall/gateway old is not responding"}

  - name: "ServiceDown: the only instance never responds"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/gateway",instance="new"}', values: "0x2"}
    alert_rule_test:
      - {alertname: ServiceDown, eval_time: 0m}
      - alertname: ServiceDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page, job: winemall/gateway, instance: new}
            exp_annotations: {summary: "winemall/gateway new is not responding"}

  - name: "ServiceMissing: one service loses its last instance"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/gateway"}', values: 1x5}
      - {series: 'up{job="winemall/user-service"}', values: 1x5}
      - {series: 'up{job="winemall/product-service"}', values: 1x5}
      - {series: 'up{job="winemall/order-service"}', values: 1x5}
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1x5}
      - {series: 'up{job="winemall/notification-service"}', values: 1x5}
      - {series: 'up{job="winemall/coupon-service"}', values: 1 stale}
    alert_rule_test:
      - {alertname: ServiceMissing, eval_time: 2m}
      - alertname: ServiceMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: page, job: winemall/coupon-service}
            exp_annotations: {summary: "Prometheus finds no instance of winemall/coupon-service"}

  - name: "ServiceMissing: one service has never had an instance"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/gateway"}', values: 1x3}
      - {series: 'up{job="winemall/user-service"}', values: 1x3}
      - {series: 'up{job="winemall/product-service"}', values: 1x3}
      - {series: 'up{job="winemall/coupon-service"}', values: 1x3}
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1x3}
      - {series: 'up{job="winemall/notification-service"}', values: 1x3}
    alert_rule_test:
      - {alertname: ServiceMissing, eval_time: 1m}
      - alertname: ServiceMissing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page, job: winemall/order-service}
            exp_annotations: {summary: "Prometheus finds no instance of winemall/order-service"}

  - name: "ServiceMissing: a shop that loses all services pages once"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/gateway"}', values: 1 stale}
      - {series: 'up{job="winemall/user-service"}', values: 1 stale}
      - {series: 'up{job="winemall/product-service"}', values: 1 stale}
      - {series: 'up{job="winemall/order-service"}', values: 1 stale}
      - {series: 'up{job="winemall/coupon-service"}', values: 1 stale}
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1 stale}
      - {series: 'up{job="winemall/notification-service"}', values: 1 stale}
    alert_rule_test:
      - {alertname: ServiceMissing, eval_time: 2m}
      - alertname: ServiceMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "Prometheus finds no instance of any service"}

  - name: "ServiceMissing: Prometheus has never found the shop"
    interval: 1m
    input_series: []
    alert_rule_test:
      - {alertname: ServiceMissing, eval_time: 1m}
      - alertname: ServiceMissing
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "Prometheus finds no instance of any service"}

  - name: "GatewayCircuitBreakerOpen: a breaker opens again and again; one that gets no calls is ignored, and that of Redis has an alert of its own"
    interval: 10s
    input_series:
      - {series: 'resilience4j_circuitbreaker_state{service="gateway",state="half_open",name="order-service"}', values: 0 0 0 1 0 1 0 1 0 1 0 1 0}
      - {series: 'resilience4j_circuitbreaker_state{service="gateway",state="open",name="redis"}', values: 1x12}
      - {series: 'resilience4j_circuitbreaker_state{service="gateway",state="open",name="user-service"}', values: 1x12}
      - {series: 'resilience4j_circuitbreaker_calls_seconds_count{service="gateway",kind="failed",name="order-service"}', values: 0+5x12}
      - {series: 'resilience4j_circuitbreaker_calls_seconds_count{service="gateway",kind="failed",name="redis"}', values: 0+5x12}
      - {series: 'resilience4j_circuitbreaker_calls_seconds_count{service="gateway",kind="failed",name="user-service"}', values: 20x12}
    alert_rule_test:
      - {alertname: GatewayCircuitBreakerOpen, eval_time: 1m}
      - alertname: GatewayCircuitBreakerOpen
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page, name: order-service}
            exp_annotations: {summary: "order-service is not responding to the gateway"}

  - name: "GatewayErrors: the waiting page of a successful flash sale is no failure"
    interval: 30s
    input_series:
      - {series: 'http_server_requests_seconds_count{service="gateway",status="200",backpressure="false"}', values: 0+987x20}
      - {series: 'http_server_requests_seconds_count{service="gateway",status="503",backpressure="true"}', values: 0+13x20}
    alert_rule_test:
      - {alertname: GatewayErrors, eval_time: 10m}

  - name: "GatewayErrors: a tenth of the admitted requests fails, however many others are rejected"
    interval: 30s
    input_series:
      - {series: 'http_server_requests_seconds_count{service="gateway",status="200",backpressure="false"}', values: 0+90x20}
      - {series: 'http_server_requests_seconds_count{service="gateway",status="503",backpressure="false"}', values: 0+10x20}
      - {series: 'http_server_requests_seconds_count{service="gateway",status="503",backpressure="true"}', values: 0+5000x20}
      - {series: 'http_server_requests_seconds_count{service="gateway",status="429",backpressure="true"}', values: 0+5000x20}
    alert_rule_test:
      - {alertname: GatewayErrors, eval_time: 2m}
      - alertname: GatewayErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "10% of admitted gateway requests return 5xx"}

  - name: "DatabasePoolExhausted: threads keep waiting"
    interval: 1m
    input_series:
      - {series: 'hikaricp_connections_pending{service="order-service",instance="a"}', values: 0 4x3}
    alert_rule_test:
      - {alertname: DatabasePoolExhausted, eval_time: 1m}
      - alertname: DatabasePoolExhausted
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service, instance: a}
            exp_annotations: {summary: "Connection pool exhausted: 4 threads are waiting in order-service"}

  - name: "RedisUnavailable: a failover passes, and an outage of one instance does not"
    interval: 15s
    input_series:
      - {series: 'winemall_redis_up{service="order-service", instance="a"}', values: 1 0 0 1x4 0x12}
      - {series: 'winemall_redis_up{service="order-service", instance="b"}', values: 1x20}
    alert_rule_test:
      - {alertname: RedisUnavailable, eval_time: 90s}
      - alertname: RedisUnavailable
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: page, service: order-service}
            exp_annotations: {summary: "order-service cannot write to Redis; entries or claims get 503"}

  - name: "LimitsWithoutRedis: requests are limited locally"
    interval: 15s
    input_series:
      - {series: 'winemall_limits_local_total', values: 0x4 0+5x20}
    alert_rule_test:
      - {alertname: LimitsWithoutRedis, eval_time: 1m}
      - alertname: LimitsWithoutRedis
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Redis is unavailable; gateways are using local rate limits"}

  - name: "GatewayOverloaded: shed polls are normal, and shed catalogue requests are not"
    interval: 15s
    input_series:
      - {series: 'winemall_requests_shed_total{priority="POLLING"}', values: 0+50x40}
      - {series: 'winemall_requests_shed_total{priority="BROWSING"}', values: 0x16 0+5x24}
    alert_rule_test:
      - {alertname: GatewayOverloaded, eval_time: 4m}
      - alertname: GatewayOverloaded
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Gateway overloaded: queueing new visitors or shedding catalogue requests"}

  - name: "GatewayOverloaded: the waiting room does not empty"
    interval: 15s
    input_series:
      - {series: winemall_waiting_room_visitors, values: 0x16 500x24}
    alert_rule_test:
      - {alertname: GatewayOverloaded, eval_time: 5m}
      - alertname: GatewayOverloaded
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Gateway overloaded: queueing new visitors or shedding catalogue requests"}

  - name: "LiveFeedLost: one of two gateways has no feed"
    interval: 1m
    input_series:
      - {series: 'winemall_live_feed_connected{instance="a"}', values: 1x5}
      - {series: 'winemall_live_feed_connected{instance="b"}', values: 1 0x4}
    alert_rule_test:
      - {alertname: LiveFeedLost, eval_time: 2m}
      - alertname: LiveFeedLost
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A gateway has lost the order feed; its live updates have stopped"}

  - name: "SagasStuck: paused sagas do not page"
    interval: 1m
    input_series:
      - {series: 'winemall_sagas_stuck{reason="PAUSED"}', values: 1x5}
      - {series: 'winemall_sagas_stuck{reason="NO_REPLY"}', values: 0 7x4}
    alert_rule_test:
      - {alertname: SagasStuck, eval_time: 2m}
      - alertname: SagasStuck
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: page, reason: NO_REPLY}
            exp_annotations: {summary: "7 sagas are stuck: NO_REPLY"}

  - name: "SagasPausedForLong: a pause is forgotten"
    interval: 1m
    input_series:
      - {series: 'winemall_sagas_stuck{reason="PAUSED"}', values: 2x20}
    alert_rule_test:
      - {alertname: SagasPausedForLong, eval_time: 14m}
      - alertname: SagasPausedForLong
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "2 sagas are still paused by an operator"}

  - name: "SagaUndecidedForLong: waiting for a payment is not undecided"
    interval: 1m
    input_series:
      - {series: 'winemall_sagas_oldest_age_seconds{state="ORDER_COMPLETED"}', values: 900x2}
      - {series: 'winemall_sagas_oldest_age_seconds{state="CHECK_STOCK"}', values: 300 360}
    alert_rule_test:
      - {alertname: SagaUndecidedForLong, eval_time: 0m}
      - alertname: SagaUndecidedForLong
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "An order has been undecided for 6m 0s"}

  - name: "SagaMetricsMissing: the orchestrator stops reporting"
    interval: 1m
    input_series:
      - {series: 'up{job="winemall/order-orchestrator"}', values: 1x3}
      - {series: 'winemall_sagas_open', values: 0 stale}
    alert_rule_test:
      - {alertname: SagaMetricsMissing, eval_time: 2m}
      - alertname: SagaMetricsMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Saga metrics are missing"}

  - name: "OrdersOverdueOrStockLost: only cancellations that the shop causes count"
    interval: 1m
    input_series:
      - {series: 'winemall_saga_ended_total{reason="PAYMENT_TIMEOUT"}', values: 0+1x30}
      - {series: 'winemall_saga_ended_total{reason="OVERDUE"}', values: 0x10 0+1x20}
    alert_rule_test:
      - {alertname: OrdersOverdueOrStockLost, eval_time: 10m}
      - alertname: OrdersOverdueOrStockLost
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, reason: OVERDUE}
            exp_annotations: {summary: "10 orders ended as OVERDUE in ten minutes"}

  - name: "OutboxDelayed: a message outlasts its lease"
    interval: 1m
    input_series:
      - {series: 'winemall_outbox_oldest_age_seconds{service="order-service"}', values: 15 75}
    alert_rule_test:
      - {alertname: OutboxDelayed, eval_time: 0m}
      - alertname: OutboxDelayed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page, service: order-service}
            exp_annotations: {summary: "The oldest order-service outbox message has been waiting for 1m 15s"}

  - name: "OutboxParked: messages are parked"
    interval: 1m
    input_series:
      - {series: 'winemall_outbox_parked{service="order-service"}', values: 0 2}
    alert_rule_test:
      - {alertname: OutboxParked, eval_time: 0m}
      - alertname: OutboxParked
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page, service: order-service}
            exp_annotations: {summary: "2 outbox messages in order-service are parked after exhausting their retries"}

  - name: "ConsumerLagging: a consumer that catches up is left alone, and one that stands still is not"
    interval: 30s
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{service="product-service",client_id="stock"}', values: 30000-1000x10 20000x14}
    alert_rule_test:
      - {alertname: ConsumerLagging, eval_time: 5m}
      - alertname: ConsumerLagging
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, service: product-service, client_id: stock}
            exp_annotations: {summary: "stock is 20000 records behind and not catching up"}

  - name: "PollsReplayed: one replay is harmless, and many are not"
    interval: 1m
    input_series:
      - {series: 'winemall_poll_replays_total{service="product-service",consumer="stock"}', values: 0 1x5 1+3x6}
    alert_rule_test:
      - {alertname: PollsReplayed, eval_time: 5m}
      - alertname: PollsReplayed
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, service: product-service, consumer: stock}
            exp_annotations: {summary: "Batches in stock (product-service) are failing and being replayed record by record"}

  - name: "PaymentsRetrying: statuses add up, and instances do not"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_retrying{status="AUTHORIZING",instance="a"}', values: 0 2x3}
      - {series: 'winemall_payment_retrying{status="AUTHORIZING",instance="b"}', values: 0 2x3}
      - {series: 'winemall_payment_retrying{status="CAPTURING",instance="a"}', values: 0 1x3}
    alert_rule_test:
      - {alertname: PaymentsRetrying, eval_time: 1m}
      - alertname: PaymentsRetrying
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "3 payments are awaiting a provider response"}

  - name: "BallotAwaitsBeacon: a draw waits for more than ten minutes"
    interval: 1m
    input_series:
      - {series: 'winemall_ballot_beacon_wait_seconds', values: 570 630}
    alert_rule_test:
      - {alertname: BallotAwaitsBeacon, eval_time: 0m}
      - alertname: BallotAwaitsBeacon
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A ballot draw has been waiting for the beacon for 10m 30s"}

  - name: "PaymentsStuck: a payment stays in its status"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_oldest_age_seconds{status="CAPTURING"}', values: 30 90}
    alert_rule_test:
      - {alertname: PaymentsStuck, eval_time: 0m}
      - alertname: PaymentsStuck
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: page, status: CAPTURING}
            exp_annotations: {summary: "A payment has been in status CAPTURING for 1m 30s"}

  - name: "PaymentKeyRejected: one rejection is enough"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_key_rejected_total', values: 0 0 0 1}
    alert_rule_test:
      - {alertname: PaymentKeyRejected, eval_time: 2m}
      - alertname: PaymentKeyRejected
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "The payment provider is rejecting the API key"}

  - name: "PaymentProviderUnavailable: the breaker stays open"
    interval: 15s
    input_series:
      - {series: 'resilience4j_circuitbreaker_state{name="payment-provider",state="open"}', values: 0 1x8}
    alert_rule_test:
      - {alertname: PaymentProviderUnavailable, eval_time: 1m}
      - alertname: PaymentProviderUnavailable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "The payment provider is not responding"}

  - name: "RefundsStuck: an accepted refund may take days, and a requested one only minutes"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_refunds_oldest_age_seconds{state="ACCEPTED"}', values: 86400x1}
      - {series: 'winemall_payment_refunds_oldest_age_seconds{state="REQUESTED"}', values: 300 360}
    alert_rule_test:
      - {alertname: RefundsStuck, eval_time: 0m}
      - alertname: RefundsStuck
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "A refund has been stuck for 6m 0s"}

  - name: "RefundFailed: refunds in progress have not failed"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_refunds{state="REQUESTED"}', values: 5 5}
      - {series: 'winemall_payment_refunds{state="FAILED"}', values: 0 2}
    alert_rule_test:
      - {alertname: RefundFailed, eval_time: 0m}
      - alertname: RefundFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "2 refunds have failed and need staff action"}

  - name: "InvoicesNotIssued: a failure that a retry fixes does not count"
    interval: 1m
    input_series:
      - {series: 'winemall_invoices_failing', values: 1 1 0 0 0 1x20}
    alert_rule_test:
      - {alertname: InvoicesNotIssued, eval_time: 19m}
      - alertname: InvoicesNotIssued
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "Invoices or credit notes are not being issued"}

  - name: "InvoicesNotIssued: documents may wait for a release"
    interval: 1m
    input_series:
      - {series: 'winemall_invoices_delay_seconds', values: 660+60x25}
    alert_rule_test:
      - {alertname: InvoicesNotIssued, eval_time: 19m}
      - alertname: InvoicesNotIssued
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "Invoices or credit notes are not being issued"}

  - name: "PaymentLedgerMismatch: differences stay for hours"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_differences', values: 0 2x180}
    alert_rule_test:
      - {alertname: PaymentLedgerMismatch, eval_time: 2m}
      - alertname: PaymentLedgerMismatch
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "2 payments differ from the provider's ledger"}

  - name: "PaymentDisputed: disputes are opened"
    interval: 1m
    input_series:
      - {series: 'winemall_payment_disputes', values: 0 2}
    alert_rule_test:
      - {alertname: PaymentDisputed, eval_time: 0m}
      - alertname: PaymentDisputed
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "2 payments are disputed"}

  - name: "HoldsOverdue: a check has released holds"
    interval: 1m
    input_series:
      - {series: 'winemall_stock_holds_overdue', values: 0 4x4}
    alert_rule_test:
      - {alertname: HoldsOverdue, eval_time: 2m}
      - alertname: HoldsOverdue
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "4 stock holds had outlived their orders"}

  - name: "SupplierUnavailable: the breaker stays open for ten minutes"
    interval: 30s
    input_series:
      - {series: 'resilience4j_circuitbreaker_state{name="supplier",state="open"}', values: 1x24}
    alert_rule_test:
      - {alertname: SupplierUnavailable, eval_time: 9m}
      - alertname: SupplierUnavailable
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The supplier is not responding"}

  - name: "EmailsDelayed: an email keeps waiting"
    interval: 1m
    input_series:
      - {series: 'winemall_email_oldest_age_seconds{kind="PAID"}', values: 600+60x8}
    alert_rule_test:
      - {alertname: EmailsDelayed, eval_time: 5m}
      - alertname: EmailsDelayed
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, kind: PAID}
            exp_annotations: {summary: "An email of kind PAID has been waiting for 16m 0s"}

  - name: "EmailsFailed: emails begin to fail"
    interval: 1m
    input_series:
      - {series: 'winemall_email_failed_total{kind="PAID"}', values: 0x10 0+1x20}
    alert_rule_test:
      - {alertname: EmailsFailed, eval_time: 10m}
      - alertname: EmailsFailed
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, kind: PAID}
            exp_annotations: {summary: "10 emails of kind PAID failed in ten minutes"}

  - name: "EmailSandbox: the shop moves to a region without production access"
    interval: 1m
    input_series:
      - {series: 'winemall_email_account_sandbox', values: 0 0 1 1}
    alert_rule_test:
      - {alertname: EmailSandbox, eval_time: 1m}
      - alertname: EmailSandbox
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "Amazon SES is in its sandbox, so customers get no emails"}

  - name: "EmailAccountUnreadable: the permission is missing"
    interval: 1m
    input_series:
      - {series: 'winemall_email_account_unreadable', values: 0 1x17}
    alert_rule_test:
      - {alertname: EmailAccountUnreadable, eval_time: 15m}
      - alertname: EmailAccountUnreadable
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The quotas of the Amazon SES account cannot be read"}

  - name: "EmailsInDoubt: emails wait for a decision"
    interval: 1m
    input_series:
      - {series: 'winemall_email_in_doubt', values: 0 2x7}
    alert_rule_test:
      - {alertname: EmailsInDoubt, eval_time: 5m}
      - alertname: EmailsInDoubt
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "2 emails are IN_DOUBT; decide whether to resend them"}

  - name: "WebhooksFailing: endpoints stay down"
    interval: 1m
    input_series:
      - {series: 'winemall_webhook_endpoints_failing', values: 0 2x62}
    alert_rule_test:
      - {alertname: WebhooksFailing, eval_time: 60m}
      - alertname: WebhooksFailing
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "2 webhook endpoints are failing; retries stop after five days"}

  - name: "EntryResultsDropped: results are dropped"
    interval: 1m
    input_series:
      - {series: 'winemall_entry_history_dropped_total', values: 0x5 0+2x10}
    alert_rule_test:
      - {alertname: EntryResultsDropped, eval_time: 5m}
      - alertname: EntryResultsDropped
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "10 entry results are missing from the entry history"}

  - name: "DatabaseBackupMissing: the last backup failed; a replica reports 0"
    interval: 1m
    input_series:
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{job="orders",pod="orders-1"}', values: 100x70}
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{job="orders",pod="orders-2"}', values: "0x70"}
      - {series: 'barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{job="orders"}', values: 0x4 300x65}
    alert_rule_test:
      - {alertname: DatabaseBackupMissing, eval_time: 64m}
      - alertname: DatabaseBackupMissing
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, job: orders}
            exp_annotations: {summary: "The last backup of the database orders failed, or is more than a day old"}

  - name: "DatabaseBackupMissing: no backup was tried for more than a day"
    interval: 1m
    input_series:
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{job="orders"}', values: -90000x130}
    alert_rule_test:
      - {alertname: DatabaseBackupMissing, eval_time: 2h}
      - alertname: DatabaseBackupMissing
        eval_time: 2h1m
        exp_alerts:
          - exp_labels: {severity: warning, job: orders}
            exp_annotations: {summary: "The last backup of the database orders failed, or is more than a day old"}

  - name: "DatabaseLogNotArchived: archiving keeps failing"
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_stat_archiver_last_archived_time{job="orders"}', values: 100x20}
      - {series: 'cnpg_pg_stat_archiver_last_failed_time{job="orders"}', values: 0 120+60x19}
    alert_rule_test:
      - {alertname: DatabaseLogNotArchived, eval_time: 15m}
      - alertname: DatabaseLogNotArchived
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: orders}
            exp_annotations: {summary: "WAL archiving is failing for database orders"}

  - name: "DatabaseReplicaMissing: one replica is gone; a replica reports 0"
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_streaming_replicas{job="orders",pod="orders-1"}', values: 2x10 1x12}
      - {series: 'cnpg_pg_replication_streaming_replicas{job="orders",pod="orders-2"}', values: "0x23"}
    alert_rule_test:
      - {alertname: DatabaseReplicaMissing, eval_time: 20m}
      - alertname: DatabaseReplicaMissing
        eval_time: 21m
        exp_alerts:
          - exp_labels: {severity: warning, job: orders}
            exp_annotations: {summary: "The database orders has 1 of its 2 replicas"}

  - name: "DatabaseReplicaLagging: a replica stays behind"
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_lag{job="orders",pod="orders-2"}', values: 0 120x7}
    alert_rule_test:
      - {alertname: DatabaseReplicaLagging, eval_time: 5m}
      - alertname: DatabaseReplicaLagging
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: orders, pod: orders-2}
            exp_annotations: {summary: "orders-2 is 2m 0s behind its primary"}

  - name: "DiskNearlyFull: a tenth of a disk is left"
    interval: 1m
    input_series:
      - {series: 'kubelet_volume_stats_available_bytes{persistentvolumeclaim="orders-1"}', values: 20 10x7}
      - {series: 'kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="orders-1"}', values: 100x8}
    alert_rule_test:
      - {alertname: DiskNearlyFull, eval_time: 5m}
      - alertname: DiskNearlyFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: page, persistentvolumeclaim: orders-1}
            exp_annotations: {summary: "Only 10% of volume orders-1 is free"}

  - name: "PodNotReady: a pod that is not scheduled reports no readiness"
    interval: 1m
    input_series:
      - {series: 'kube_pod_info{pod="valkey-0"}', values: 1x12}
      - {series: 'kube_pod_info{pod="winemall-brokers-0"}', values: 1x12}
      - {series: 'kube_pod_status_ready{pod="winemall-brokers-0",condition="true"}', values: 1x12}
    alert_rule_test:
      - {alertname: PodNotReady, eval_time: 9m}
      - alertname: PodNotReady
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, pod: valkey-0}
            exp_annotations: {summary: "valkey-0 is not ready"}

  - name: "JobFailed: a Job that succeeds after a failure is left alone"
    interval: 1m
    input_series:
      - {series: 'kube_job_status_failed{job_name="broken"}', values: 1x12}
      - {series: 'kube_job_status_failed{job_name="retried"}', values: 1x12}
      - {series: 'kube_job_status_succeeded{job_name="retried"}', values: 0 1x11}
    alert_rule_test:
      - {alertname: JobFailed, eval_time: 9m}
      - alertname: JobFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job_name: broken}
            exp_annotations: {summary: "Job broken is failing"}

  - name: "RolloutStuck: a rollout makes no progress"
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_condition{deployment="gateway",condition="Progressing",status="false"}', values: 0 1x7}
    alert_rule_test:
      - {alertname: RolloutStuck, eval_time: 5m}
      - alertname: RolloutStuck
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, deployment: gateway}
            exp_annotations: {summary: "Rollout of gateway is stuck: new pods are not ready"}

  - name: "KafkaCertificateExpiring: a certificate has 24 days left"
    interval: 1m
    input_series:
      - {series: 'strimzi_certificate_expiration_timestamp_ms{type="cluster_ca"}', values: 2077200000x62}
    alert_rule_test:
      - {alertname: KafkaCertificateExpiring, eval_time: 59m}
      - alertname: KafkaCertificateExpiring
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: ticket, type: cluster_ca}
            exp_annotations: {summary: "Kafka's cluster_ca expires in 24d 0h 0m 0s and has not been renewed"}

  - name: "KafkaCertificateNotReloaded: one service was not restarted after a renewal; the gateway has no certificate"
    interval: 5m
    input_series:
      - {series: 'strimzi_certificate_expiration_timestamp_ms', values: 31536100000x300}
      - {series: 'process_start_time_seconds{job="winemall/order-service",service="order-service"}', values: 50x300}
      - {series: 'process_start_time_seconds{job="winemall/gateway",service="gateway"}', values: 50x300}
      - {series: 'process_start_time_seconds{job="winemall/user-service",service="user-service"}', values: 200x300}
    alert_rule_test:
      - {alertname: KafkaCertificateNotReloaded, eval_time: 23h}
      - alertname: KafkaCertificateNotReloaded
        eval_time: 24h
        exp_alerts:
          - exp_labels: {severity: ticket, service: order-service}
            exp_annotations: {summary: "order-service has not loaded the renewed certificates"}

  - name: "PlatformMetricsMissing: the metrics of pods are missing"
    interval: 1m
    input_series:
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp', values: 1x32}
      - {series: 'kubelet_volume_stats_available_bytes', values: 1x32}
      - {series: 'strimzi_certificate_expiration_timestamp_ms', values: 1x32}
    alert_rule_test:
      - {alertname: PlatformMetricsMissing, eval_time: 29m}
      - alertname: PlatformMetricsMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "Backup, disk, certificate or pod metrics are missing"}
