# Alert rules for Prometheus. Each has a section in docs/operations/runbook.md. Tests check that the sections
# and the metrics exist.
#
# page: an order or money is affected now. warning: look today.
# ticket: look this week.
#
# All instances of a service report the same values from their database, hence `max by`.
groups:
  - name: dead-letters
    rules:
      - alert: DeadLettersWaiting
        expr: max by (service, topic, consumer) (winemall_dead_letters) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} dead letters from {{ $labels.topic }} are waiting in {{ $labels.service }} ({{ $labels.consumer }})"
          runbook_url: docs/operations/runbook.md#replay-dead-letters
      - alert: DeadLetterMetricsMissing
        expr: absent(winemall_dead_letters)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Dead-letter metrics are missing"
          runbook_url: docs/operations/runbook.md#replay-dead-letters
  # Each invariant has its own time series, labelled with its id. So this one rule covers all
  # invariants, new ones included, and each can be silenced by its id.
  - name: audit
    rules:
      - alert: AuditInvariantBroken
        # A broken invariant is checked again after 30 s, so after two minutes it was found twice.
        expr: min by (rule) (winemall_audit_holds) == 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "Invariant broken: {{ $labels.rule }}"
          description: "GET /api/audit lists the violations."
          runbook_url: docs/operations/runbook.md#audit-failures
      - alert: AuditStale
        # Three intervals of 15 minutes (winemall.audit.schedule.interval).
        expr: min(winemall_audit_age_seconds) > 2700
        labels:
          severity: ticket
        annotations:
          summary: "The last audit was {{ $value | humanizeDuration }} ago"
          runbook_url: docs/operations/runbook.md#audit-not-running
      - alert: AuditMissing
        expr: absent(winemall_audit_holds)
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: "Audit results are missing"
          runbook_url: docs/operations/runbook.md#audit-not-running
  - name: email-feedback
    rules:
      - alert: EmailComplaints
        expr: sum(increase(winemall_email_feedback_total{kind="COMPLAINT"}[1d])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "Recipients reported emails as spam; too many complaints suspend the SES account"
          runbook_url: docs/operations/runbook.md#email-bounces-and-suppressions
  - name: pools
    rules:
      - alert: PoolDrift
        expr: max by (service) (winemall_pool_drift) > 0
        for: 10s
        labels:
          severity: page
        annotations:
          summary: "Redis and PostgreSQL differ by {{ $value }} units in a pool of {{ $labels.service }}; the pool is paused"
          runbook_url: docs/operations/runbook.md#release-not-open
  - name: servers
    rules:
      - alert: DatabaseDataLoss
        # Fires until an operator resolves the data loss.
        expr: max by (service) (winemall_database_data_loss) > 0
        labels:
          severity: page
        annotations:
          summary: "The {{ $labels.service }} database has lost committed transactions"
          runbook_url: docs/operations/runbook.md#database-data-loss
      - alert: ClockSkew
        # Each instance has its own clock. A stock hold outlasts its payment deadline by only 15 s.
        expr: abs(winemall_clock_offset_seconds) > 2
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "Clock skew between {{ $labels.server }} and {{ $labels.service }} {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#clock-skew
  - name: processes
    rules:
      - alert: ServiceDown
        # Longer than a restart takes. Ignores an instance that has never responded while another one
        # does: it is new, and may be waiting for a migration.
        expr: >-
          up{job=~"winemall/.+"} == 0
          unless (max_over_time(up{job=~"winemall/.+"}[1d]) == 0
          and on (job) up{job=~"winemall/.+"} == 1)
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is not responding"
          runbook_url: docs/operations/runbook.md#service-down
      - alert: ServiceMissing
        # A service that Prometheus does not find has no metric `up`.
        expr: >-
          absent(up{job="winemall/gateway"})
          or absent(up{job="winemall/user-service"})
          or absent(up{job="winemall/product-service"})
          or absent(up{job="winemall/order-service"})
          or absent(up{job="winemall/coupon-service"})
          or absent(up{job="winemall/order-orchestrator"})
          or absent(up{job="winemall/notification-service"})
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "Prometheus finds no instance of {{ $labels.job }}"
          runbook_url: docs/operations/runbook.md#service-down
      - alert: GatewayCircuitBreakerOpen
        # The circuit breaker opens for one second at a time, when half of the calls get no response. It is then half open
        # for up to 30 s, also if its instance was removed, so calls have to be failing, too.
        expr: |
          max by (name) (max_over_time(resilience4j_circuitbreaker_state{service="gateway", state=~"open|half_open", name!="redis"}[30s])) == 1
            and sum by (name) (increase(resilience4j_circuitbreaker_calls_seconds_count{service="gateway", kind="failed"}[1m])) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.name }} is not responding to the gateway"
          runbook_url: docs/operations/runbook.md#service-down
      - alert: GatewayErrors
        # More than the requests that fail because one process dies.
        expr: >-
          sum(rate(http_server_requests_seconds_count{service="gateway", status=~"5.."}[2m]))
          / sum(rate(http_server_requests_seconds_count{service="gateway"}[2m])) > 0.01
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of gateway requests return 5xx"
          runbook_url: docs/operations/runbook.md#service-down
      - alert: DatabasePoolExhausted
        # Requests that wait for a connection get 503 after three seconds.
        expr: sum by (service, instance) (hikaricp_connections_pending) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Connection pool exhausted: {{ $value }} threads are waiting in {{ $labels.service }}"
          runbook_url: docs/operations/runbook.md#connection-pool-exhausted
      - alert: RedisUnavailable
        # A failover is over before this fires. LimitsWithoutRedis covers the gateway.
        expr: min by (service) (winemall_redis_up{service!="gateway"}) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.service }} cannot write to Redis; entries or claims get 503"
          runbook_url: docs/operations/runbook.md#redis-unavailable
      - alert: LimitsWithoutRedis
        expr: sum(increase(winemall_limits_local_total[1m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Redis is unavailable; gateways are using local rate limits"
          runbook_url: docs/operations/runbook.md#redis-unavailable
      - alert: GatewayOverloaded
        # Polls are shed in every large release; visitors should queue only briefly.
        expr: sum(winemall_waiting_room_visitors) > 0 or sum(increase(winemall_requests_shed_total{priority="BROWSING"}[1m])) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Gateway overloaded: queueing new visitors or shedding catalogue requests"
          runbook_url: docs/operations/runbook.md#gateway-overload-and-load-shedding
      - alert: LiveFeedLost
        expr: min(winemall_live_feed_connected) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "A gateway has lost the order feed; its live updates have stopped"
          runbook_url: docs/operations/runbook.md#service-down
  - name: sagas
    rules:
      - alert: SagasStuck
        # Longer than the restart of a participant, which gets its commands again after 5 and 10 s.
        expr: max by (reason) (winemall_sagas_stuck{reason!="PAUSED"}) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} sagas are stuck: {{ $labels.reason }}"
          runbook_url: docs/operations/runbook.md#stuck-sagas
      - alert: SagasPausedForLong
        # The holds of paused sagas still expire.
        expr: max(winemall_sagas_stuck{reason="PAUSED"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} sagas are still paused by an operator"
          runbook_url: docs/operations/runbook.md#stuck-sagas
      - alert: SagaUndecidedForLong
        # Without replies a saga ends as OVERDUE after at most three and a half minutes.
        expr: max(winemall_sagas_oldest_age_seconds{state=~"ORDER_PENDING|CHECK_STOCK|APPLY_COUPON"}) > 300
        labels:
          severity: page
        annotations:
          summary: "An order has been undecided for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#stuck-sagas
      - alert: SagaMetricsMissing
        expr: absent(winemall_sagas_open)
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Saga metrics are missing"
          runbook_url: docs/operations/runbook.md#service-down
      - alert: OrdersOverdueOrStockLost
        # The shop causes these cancellations: a step took too long, or the stock was no longer held.
        expr: sum by (reason) (increase(winemall_saga_ended_total{reason=~"OVERDUE|STOCK_LOST"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} orders ended as {{ $labels.reason }} in ten minutes"
          runbook_url: docs/operations/runbook.md#orders-end-as-overdue-or-stock_lost
  - name: messages
    rules:
      - alert: OutboxDelayed
        # Messages are sent within milliseconds, after a crash within the lease of 15 s.
        expr: max by (service) (winemall_outbox_oldest_age_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: "The oldest {{ $labels.service }} outbox message has been waiting for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#outbox-backlog
      - alert: OutboxParked
        expr: max by (service) (winemall_outbox_parked) > 0
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} outbox messages in {{ $labels.service }} are parked after exhausting their retries"
          runbook_url: docs/operations/runbook.md#outbox-backlog
      - alert: ConsumerLagging
        # One instance handles about 1,000 records a second, so this takes it ten seconds; and the lag
        # does not shrink.
        expr: >-
          sum by (service, client_id) (kafka_consumer_fetch_manager_records_lag) > 10000
          and sum by (service, client_id) (delta(kafka_consumer_fetch_manager_records_lag[2m])) >= 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.client_id }} is {{ $value }} records behind and not catching up"
          runbook_url: docs/operations/runbook.md#kafka-consumer-lag
      - alert: PollsReplayed
        # Handling records one by one is many times slower, and means that a listener throws.
        expr: sum by (service, consumer) (increase(winemall_poll_replays_total[5m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Batches in {{ $labels.consumer }} ({{ $labels.service }}) are failing and being replayed record by record"
          runbook_url: docs/operations/runbook.md#kafka-consumer-lag
  - name: payments
    rules:
      - alert: PaymentsRetrying
        expr: sum(max by (status) (winemall_payment_retrying)) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} payments are awaiting a provider response"
          runbook_url: docs/operations/runbook.md#stuck-payments
      - alert: BallotAwaitsBeacon
        expr: max(winemall_ballot_beacon_wait_seconds) > 600
        labels:
          severity: warning
        annotations:
          summary: "A ballot draw has been waiting for the beacon for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#ballot-beacon-unavailable
      - alert: PaymentsStuck
        # Open payments are retried at least every five seconds.
        expr: max by (status) (winemall_payment_oldest_age_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: "A payment has been in status {{ $labels.status }} for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#stuck-payments
      - alert: PaymentKeyRejected
        expr: sum(increase(winemall_payment_key_rejected_total[5m])) > 0
        labels:
          severity: page
        annotations:
          summary: "The payment provider is rejecting the API key"
          runbook_url: docs/operations/runbook.md#stuck-payments
      - alert: PaymentProviderUnavailable
        expr: max(max_over_time(resilience4j_circuitbreaker_state{name="payment-provider",state="open"}[30s])) == 1
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "The payment provider is not responding"
          runbook_url: docs/operations/runbook.md#stuck-payments
      - alert: RefundsStuck
        expr: >-
          max(winemall_payment_refunds_oldest_age_seconds{state="REQUESTED"}) > 300
          or max(winemall_payment_refunds_oldest_age_seconds{state="ACCEPTED"}) > 864000
        labels:
          severity: ticket
        annotations:
          summary: "A refund has been stuck for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#stuck-or-failed-refunds
      - alert: RefundFailed
        expr: max(winemall_payment_refunds{state="FAILED"}) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} refunds have failed and need staff action"
          runbook_url: docs/operations/runbook.md#stuck-or-failed-refunds
      - alert: InvoicesNotIssued
        expr: max(winemall_invoices_failing) > 0 or min(winemall_invoices_delay_seconds) > 900
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "Invoices or credit notes are not being issued"
          runbook_url: docs/operations/runbook.md#invoices-not-issued
      - alert: PaymentLedgerMismatch
        expr: max(winemall_payment_differences) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} payments differ from the provider's ledger"
          runbook_url: docs/operations/runbook.md#payment-reconciliation-mismatch
      - alert: PaymentDisputed
        expr: max(winemall_payment_disputes) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} payments are disputed"
          runbook_url: docs/operations/runbook.md#payment-disputes-and-chargebacks
  - name: stock
    rules:
      - alert: HoldsOverdue
        # Expired holds do not count, but backorders are filled only when the holds are removed.
        expr: max(winemall_stock_holds_overdue) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} expired stock holds have not been removed"
          runbook_url: docs/operations/runbook.md#expired-stock-holds
      - alert: SupplierUnavailable
        # Requests are retried for longer than this.
        expr: max(max_over_time(resilience4j_circuitbreaker_state{name="supplier",state="open"}[1m])) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The supplier is not responding"
          runbook_url: docs/operations/runbook.md#supplier-orders-failing
  - name: emails
    rules:
      - alert: EmailsDelayed
        # Emails are sent within seconds, but 10,000 at once take twelve minutes at SES's 14 a second.
        # Announcements, invitations, invoices and release reminders are bulk email with lower priority.
        expr: max by (kind) (winemall_email_oldest_age_seconds{kind!~"ANNOUNCEMENT|ACCOUNT_INVITATION|INVOICE_ISSUED|RELEASE_REMINDER"}) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "An email of kind {{ $labels.kind }} has been waiting for {{ $value | humanizeDuration }}"
          runbook_url: docs/operations/runbook.md#emails-not-sent
      - alert: EmailsFailed
        expr: sum by (kind) (increase(winemall_email_failed_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} emails of kind {{ $labels.kind }} failed in ten minutes"
          runbook_url: docs/operations/runbook.md#emails-not-sent
      - alert: EmailsInDoubt
        expr: max(winemall_email_in_doubt) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} emails are IN_DOUBT; decide whether to resend them"
          runbook_url: docs/operations/runbook.md#emails-not-sent
  - name: webhooks
    rules:
      - alert: WebhooksFailing
        expr: max(winemall_webhook_endpoints_failing) > 0
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} webhook endpoints are failing; retries stop after five days"
          runbook_url: docs/operations/runbook.md#webhook-delivery-failures
  - name: sales
    rules:
      - alert: EntryResultsDropped
        expr: sum(increase(winemall_entry_history_dropped_total[5m])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value | humanize }} entry results are missing from the entry history"
          runbook_url: docs/operations/runbook.md#entry-results-dropped
