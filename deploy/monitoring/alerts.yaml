# Alert rules for Prometheus. Each has a section in docs/operations/runbook.md. Tests check that the sections
# and the metrics exist.
#
# page: an order or money is affected now. warning: look today.
# ticket: look this week.
#
# All instances of a service report the same values from their database, hence `max by`.
#
# The label `namespace` identifies a shop, and a single shop needs none. Every aggregation and join keeps the label.
# Every selector has a matcher for any namespace, which the Helm chart narrows to its own. `absent` cannot tell which
# shop lacks a metric, hence `unless`.
#
# The runbook's address is a placeholder. See "Alerts and dashboards" in docs/operations/observability.md.
groups:
  - name: dead-letters
    rules:
      - alert: DeadLettersWaiting
        expr: max by (namespace, service, topic, consumer) (winemall_dead_letters{namespace=~".*"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} dead letters from {{ $labels.topic }} are waiting in {{ $labels.service }} ({{ $labels.consumer }})"
          runbook_url: https://docs.example.com/runbook#replay-dead-letters
      - alert: DeadLetterMetricsMissing
        expr: >-
          group by (namespace) (up{namespace=~".*", job=~"winemall/.+"})
          unless on (namespace) winemall_dead_letters{namespace=~".*"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Dead-letter metrics are missing"
          runbook_url: https://docs.example.com/runbook#replay-dead-letters
  # Each invariant has its own time series, labelled with its id. So this one rule covers all
  # invariants, new ones included, and each can be silenced by its id.
  - name: audit
    rules:
      - alert: AuditInvariantBroken
        # A broken invariant is checked again after 30 s, so after two minutes it was found twice.
        expr: min by (namespace, rule) (winemall_audit_holds{namespace=~".*"}) == 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "Invariant broken: {{ $labels.rule }}"
          description: "GET /api/audit lists the violations."
          runbook_url: https://docs.example.com/runbook#audit-failures
      - alert: AuditStale
        # Three intervals of 15 minutes (winemall.audit.schedule.interval).
        expr: min by (namespace) (winemall_audit_age_seconds{namespace=~".*"}) > 2700
        labels:
          severity: ticket
        annotations:
          summary: "The last audit was {{ $value | humanizeDuration }} ago"
          runbook_url: https://docs.example.com/runbook#audit-not-running
      - alert: AuditMissing
        expr: >-
          group by (namespace) (up{namespace=~".*", job=~"winemall/.+"})
          unless on (namespace) winemall_audit_holds{namespace=~".*"}
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: "Audit results are missing"
          runbook_url: https://docs.example.com/runbook#audit-not-running
  - name: email-feedback
    rules:
      - alert: EmailComplaints
        expr: sum by (namespace) (increase(winemall_email_feedback_total{namespace=~".*", kind="COMPLAINT"}[1d])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "Recipients reported emails as spam; too many complaints suspend the SES account"
          runbook_url: https://docs.example.com/runbook#email-bounces-and-suppressions
  - name: pools
    rules:
      - alert: PoolDrift
        expr: max by (namespace, service) (winemall_pool_drift{namespace=~".*"}) > 0
        for: 10s
        labels:
          severity: page
        annotations:
          summary: "Redis and PostgreSQL differ by {{ $value }} units in a pool of {{ $labels.service }}; the pool is paused"
          runbook_url: https://docs.example.com/runbook#release-not-open
  - name: servers
    rules:
      - alert: DatabaseDataLoss
        # Fires until an operator resolves the data loss.
        expr: max by (namespace, service) (winemall_database_data_loss{namespace=~".*"}) > 0
        labels:
          severity: page
        annotations:
          summary: "The {{ $labels.service }} database has lost committed transactions"
          runbook_url: https://docs.example.com/runbook#database-data-loss
      - alert: ClockSkew
        # Each instance has its own clock. A stock hold outlasts its payment deadline by only 15 s.
        expr: abs(winemall_clock_offset_seconds{namespace=~".*"}) > 2
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "Clock skew between {{ $labels.server }} and {{ $labels.service }} {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#clock-skew
  # Only a shop with the backup container of Docker Compose has these metrics.
  - name: backups
    rules:
      - alert: BackupStale
        # The gauge already allows for winemall.backup.delay-max.
        expr: max by (namespace) (winemall_backup_stale{namespace=~".*"}) > 0
        labels:
          severity: page
        annotations:
          summary: "Backups are out of date; a restore would lose recent orders"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
      - alert: BackupNotOffSite
        expr: max by (namespace) (winemall_backup_off_site_missing{namespace=~".*"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Backups exist only on the server, and would be lost with it"
          runbook_url: https://docs.example.com/runbook#backup-or-replication-failure
      - alert: DiskFilling
        # PostgreSQL stops when its disk is full.
        expr: max by (namespace) (winemall_disk_used_ratio{namespace=~".*"}) >= 0.85
        labels:
          severity: page
        annotations:
          summary: "The disk of the database or of its backups is {{ $value | humanizePercentage }} full"
          runbook_url: https://docs.example.com/runbook#low-disk-space
  - name: processes
    rules:
      - alert: ServiceDown
        # Longer than a restart takes. Ignores an instance that has never responded while another one
        # does: it is new, and may be waiting for a migration.
        expr: >-
          up{namespace=~".*", job=~"winemall/.+"} == 0
          unless (max_over_time(up{namespace=~".*", job=~"winemall/.+"}[1d]) == 0
          and on (namespace, job) up{namespace=~".*", job=~"winemall/.+"} == 1)
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is not responding"
          runbook_url: https://docs.example.com/runbook#service-down
      - alert: ServiceMissing
        # A service that Prometheus does not find has no metric `up`. The last two terms raise one alert for a
        # shop that has no service at all.
        expr: >-
          (label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/gateway", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/user-service", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/product-service", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/order-service", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/coupon-service", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/order-orchestrator", "", "")
          or label_replace(group by (namespace) (up{namespace=~".*", job=~"winemall/.+"}), "job", "winemall/notification-service", "", ""))
          unless on (namespace, job) up{namespace=~".*", job=~"winemall/.+"}
          or (group by (namespace) (last_over_time(up{namespace=~".*", job=~"winemall/.+"}[1d]))
          unless on (namespace) up{namespace=~".*", job=~"winemall/.+"})
          or absent_over_time(up{namespace=~".*", job=~"winemall/.+"}[1d])
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "Prometheus finds no instance of {{ or $labels.job `any service` }}"
          runbook_url: https://docs.example.com/runbook#service-down
      - alert: GatewayCircuitBreakerOpen
        # The circuit breaker opens for one second at a time, when half of the calls get no response. It is then half open
        # for up to 30 s, also if its instance was removed, so calls have to be failing, too.
        expr: >-
          max by (namespace, name) (max_over_time(resilience4j_circuitbreaker_state{namespace=~".*", service="gateway", state=~"open|half_open", name!="redis"}[30s])) == 1
          and sum by (namespace, name) (increase(resilience4j_circuitbreaker_calls_seconds_count{namespace=~".*", service="gateway", kind="failed"}[1m])) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.name }} is not responding to the gateway"
          runbook_url: https://docs.example.com/runbook#service-down
      - alert: GatewayErrors
        # More than the requests that fail because one process dies. Backpressure is no failure, and must not
        # dilute the failures of admitted requests either. GatewayOverloaded covers it.
        expr: >-
          sum by (namespace) (rate(http_server_requests_seconds_count{namespace=~".*", service="gateway", backpressure!="true", status=~"5.."}[2m]))
          / sum by (namespace) (rate(http_server_requests_seconds_count{namespace=~".*", service="gateway", backpressure!="true"}[2m]))
          > 0.01
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of admitted gateway requests return 5xx"
          runbook_url: https://docs.example.com/runbook#service-down
      - alert: DatabasePoolExhausted
        # Requests that wait for a connection get 503 after three seconds.
        expr: sum by (namespace, service, instance) (hikaricp_connections_pending{namespace=~".*"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Connection pool exhausted: {{ $value }} threads are waiting in {{ $labels.service }}"
          runbook_url: https://docs.example.com/runbook#connection-pool-exhausted
      - alert: RedisUnavailable
        # A failover is over before this fires. LimitsWithoutRedis covers the gateway.
        expr: min by (namespace, service) (winemall_redis_up{namespace=~".*", service!="gateway"}) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.service }} cannot write to Redis; entries or claims get 503"
          runbook_url: https://docs.example.com/runbook#redis-unavailable
      - alert: LimitsWithoutRedis
        expr: sum by (namespace) (increase(winemall_limits_local_total{namespace=~".*"}[1m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Redis is unavailable; gateways are using local rate limits"
          runbook_url: https://docs.example.com/runbook#redis-unavailable
      - alert: GatewayOverloaded
        # Polls are shed in every large release; visitors should queue only briefly.
        expr: >-
          sum by (namespace) (winemall_waiting_room_visitors{namespace=~".*"}) > 0
          or sum by (namespace) (increase(winemall_requests_shed_total{namespace=~".*", priority="BROWSING"}[1m])) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Gateway overloaded: queueing new visitors or shedding catalogue requests"
          runbook_url: https://docs.example.com/runbook#gateway-overload-and-load-shedding
      - alert: LiveFeedLost
        expr: min by (namespace) (winemall_live_feed_connected{namespace=~".*"}) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "A gateway has lost the order feed; its live updates have stopped"
          runbook_url: https://docs.example.com/runbook#service-down
  - name: sagas
    rules:
      - alert: SagasStuck
        # Longer than the restart of a participant, which gets its commands again after 5 and 10 s.
        expr: max by (namespace, reason) (winemall_sagas_stuck{namespace=~".*", reason!="PAUSED"}) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} sagas are stuck: {{ $labels.reason }}"
          runbook_url: https://docs.example.com/runbook#stuck-sagas
      - alert: SagasPausedForLong
        # The holds of paused sagas still expire.
        expr: max by (namespace) (winemall_sagas_stuck{namespace=~".*", reason="PAUSED"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} sagas are still paused by an operator"
          runbook_url: https://docs.example.com/runbook#stuck-sagas
      - alert: SagaUndecidedForLong
        # A saga retries its step for ever, and its customer waits meanwhile.
        expr: max by (namespace) (winemall_sagas_oldest_age_seconds{namespace=~".*", state=~"ORDER_PENDING|CHECK_STOCK|APPLY_COUPON"}) > 300
        labels:
          severity: page
        annotations:
          summary: "An order has been undecided for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#stuck-sagas
      - alert: SagaMetricsMissing
        expr: >-
          group by (namespace) (up{namespace=~".*", job=~"winemall/.+"})
          unless on (namespace) winemall_sagas_open{namespace=~".*"}
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Saga metrics are missing"
          runbook_url: https://docs.example.com/runbook#service-down
      - alert: OrdersOverdueOrStockLost
        # The shop causes these cancellations: an outage has put the customer off, or the stock was no longer held.
        expr: sum by (namespace, reason) (increase(winemall_saga_ended_total{namespace=~".*", reason=~"OVERDUE|STOCK_LOST"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} orders ended as {{ $labels.reason }} in ten minutes"
          runbook_url: https://docs.example.com/runbook#orders-end-as-overdue-or-stock_lost
  - name: messages
    rules:
      - alert: OutboxDelayed
        # Messages are sent within milliseconds, after a crash within the lease of 15 s.
        expr: max by (namespace, service) (winemall_outbox_oldest_age_seconds{namespace=~".*"}) > 60
        labels:
          severity: page
        annotations:
          summary: "The oldest {{ $labels.service }} outbox message has been waiting for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#outbox-backlog
      - alert: OutboxParked
        expr: max by (namespace, service) (winemall_outbox_parked{namespace=~".*"}) > 0
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} outbox messages in {{ $labels.service }} are parked after exhausting their retries"
          runbook_url: https://docs.example.com/runbook#outbox-backlog
      - alert: ConsumerLagging
        # One instance handles about 1,000 records a second, so this takes it ten seconds; and the lag
        # does not shrink.
        expr: >-
          sum by (namespace, service, client_id) (kafka_consumer_fetch_manager_records_lag{namespace=~".*"}) > 10000
          and sum by (namespace, service, client_id) (delta(kafka_consumer_fetch_manager_records_lag{namespace=~".*"}[2m])) >= 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.client_id }} is {{ $value }} records behind and not catching up"
          runbook_url: https://docs.example.com/runbook#kafka-consumer-lag
      - alert: PollsReplayed
        # Handling records one by one is many times slower, and means that a listener throws.
        expr: sum by (namespace, service, consumer) (increase(winemall_poll_replays_total{namespace=~".*"}[5m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Batches in {{ $labels.consumer }} ({{ $labels.service }}) are failing and being replayed record by record"
          runbook_url: https://docs.example.com/runbook#kafka-consumer-lag
  - name: payments
    rules:
      - alert: PaymentsRetrying
        expr: sum by (namespace) (max by (namespace, status) (winemall_payment_retrying{namespace=~".*"})) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} payments are awaiting a provider response"
          runbook_url: https://docs.example.com/runbook#stuck-payments
      - alert: BallotAwaitsBeacon
        expr: max by (namespace) (winemall_ballot_beacon_wait_seconds{namespace=~".*"}) > 600
        labels:
          severity: warning
        annotations:
          summary: "A ballot draw has been waiting for the beacon for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#ballot-beacon-unavailable
      - alert: PaymentsStuck
        # Open payments are retried at least every five seconds.
        expr: max by (namespace, status) (winemall_payment_oldest_age_seconds{namespace=~".*"}) > 60
        labels:
          severity: page
        annotations:
          summary: "A payment has been in status {{ $labels.status }} for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#stuck-payments
      - alert: PaymentKeyRejected
        expr: sum by (namespace) (increase(winemall_payment_key_rejected_total{namespace=~".*"}[5m])) > 0
        labels:
          severity: page
        annotations:
          summary: "The payment provider is rejecting the API key"
          runbook_url: https://docs.example.com/runbook#stuck-payments
      - alert: PaymentProviderUnavailable
        expr: max by (namespace) (max_over_time(resilience4j_circuitbreaker_state{namespace=~".*", name="payment-provider",state="open"}[30s])) == 1
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "The payment provider is not responding"
          runbook_url: https://docs.example.com/runbook#stuck-payments
      - alert: RefundsStuck
        expr: >-
          max by (namespace) (winemall_payment_refunds_oldest_age_seconds{namespace=~".*", state="REQUESTED"}) > 300
          or max by (namespace) (winemall_payment_refunds_oldest_age_seconds{namespace=~".*", state="ACCEPTED"}) > 864000
        labels:
          severity: ticket
        annotations:
          summary: "A refund has been stuck for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#stuck-or-failed-refunds
      - alert: RefundFailed
        expr: max by (namespace) (winemall_payment_refunds{namespace=~".*", state="FAILED"}) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} refunds have failed and need staff action"
          runbook_url: https://docs.example.com/runbook#stuck-or-failed-refunds
      - alert: InvoicesNotIssued
        expr: >-
          max by (namespace) (winemall_invoices_failing{namespace=~".*"}) > 0
          or min by (namespace) (winemall_invoices_delay_seconds{namespace=~".*"}) > 900
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "Invoices or credit notes are not being issued"
          runbook_url: https://docs.example.com/runbook#invoices-not-issued
      - alert: PaymentLedgerMismatch
        expr: max by (namespace) (winemall_payment_differences{namespace=~".*"}) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} payments differ from the provider's ledger"
          runbook_url: https://docs.example.com/runbook#payment-reconciliation-mismatch
      - alert: PaymentDisputed
        expr: max by (namespace) (winemall_payment_disputes{namespace=~".*"}) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} payments are disputed"
          runbook_url: https://docs.example.com/runbook#payment-disputes-and-chargebacks
  - name: stock
    rules:
      - alert: HoldsOverdue
        # The gauge keeps the result of a check for five minutes.
        expr: max by (namespace) (winemall_stock_holds_overdue{namespace=~".*"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} stock holds had outlived their orders"
          runbook_url: https://docs.example.com/runbook#lost-stock-holds
      - alert: SupplierUnavailable
        # Requests are retried for longer than this.
        expr: max by (namespace) (max_over_time(resilience4j_circuitbreaker_state{namespace=~".*", name="supplier",state="open"}[1m])) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The supplier is not responding"
          runbook_url: https://docs.example.com/runbook#supplier-orders-failing
  - name: emails
    rules:
      - alert: EmailsDelayed
        # Emails are sent within seconds, but 10,000 at once take twelve minutes at 14 a second.
        # Announcements, invitations, invoices and release reminders are bulk email with lower priority.
        expr: max by (namespace, kind) (winemall_email_oldest_age_seconds{namespace=~".*", kind!~"ANNOUNCEMENT|ACCOUNT_INVITATION|INVOICE_ISSUED|RELEASE_REMINDER"}) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "An email of kind {{ $labels.kind }} has been waiting for {{ $value | humanizeDuration }}"
          runbook_url: https://docs.example.com/runbook#emails-not-sent
      - alert: EmailsFailed
        expr: sum by (namespace, kind) (increase(winemall_email_failed_total{namespace=~".*"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} emails of kind {{ $labels.kind }} failed in ten minutes"
          runbook_url: https://docs.example.com/runbook#emails-not-sent
      - alert: EmailSandbox
        expr: max by (namespace) (winemall_email_account_sandbox{namespace=~".*"}) > 0
        labels:
          severity: page
        annotations:
          summary: "Amazon SES is in its sandbox, so customers get no emails"
          runbook_url: https://docs.example.com/runbook#amazon-ses-account
      - alert: EmailAccountUnreadable
        expr: max by (namespace) (winemall_email_account_unreadable{namespace=~".*"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The quotas of the Amazon SES account cannot be read"
          runbook_url: https://docs.example.com/runbook#amazon-ses-account
      - alert: EmailsInDoubt
        expr: max by (namespace) (winemall_email_in_doubt{namespace=~".*"}) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} emails are IN_DOUBT; decide whether to resend them"
          runbook_url: https://docs.example.com/runbook#emails-not-sent
  - name: webhooks
    rules:
      - alert: WebhooksFailing
        expr: max by (namespace) (winemall_webhook_endpoints_failing{namespace=~".*"}) > 0
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} webhook endpoints are failing; retries stop after five days"
          runbook_url: https://docs.example.com/runbook#webhook-delivery-failures
  - name: sales
    rules:
      - alert: EntryResultsDropped
        expr: sum by (namespace) (increase(winemall_entry_history_dropped_total{namespace=~".*"}[5m])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value | humanize }} entry results are missing from the entry history"
          runbook_url: https://docs.example.com/runbook#entry-results-dropped
