# Alert rules for Prometheus. Each has a section in docs/runbook.md. Tests check that the sections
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
          summary: "{{ $value }} dead letters of {{ $labels.topic }} are waiting in {{ $labels.service }} ({{ $labels.consumer }})"
          runbook_url: docs/runbook.md#dead-letters
      - alert: DeadLettersUncounted
        expr: absent(winemall_dead_letters)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No service reports its number of dead letters"
          runbook_url: docs/runbook.md#dead-letters
  # Each invariant has a time series of its own, labelled with its id. So this one rule covers all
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
          runbook_url: docs/runbook.md#the-audit-does-not-hold
      - alert: AuditStale
        # Three intervals of 15 minutes (winemall.audit.schedule.interval).
        expr: min(winemall_audit_age_seconds) > 2700
        labels:
          severity: ticket
        annotations:
          summary: "The last audit was {{ $value | humanizeDuration }} ago"
          runbook_url: docs/runbook.md#the-audit-does-not-run
      - alert: AuditMissing
        expr: absent(winemall_audit_holds)
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: "There is no audit result"
          runbook_url: docs/runbook.md#the-audit-does-not-run
  - name: mail-feedback
    rules:
      - alert: MailComplaints
        expr: sum(increase(winemall_mail_feedback_total{kind="COMPLAINT"}[1d])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "Recipients reported mails as spam; too many complaints suspend the SES account"
          runbook_url: docs/runbook.md#an-address-gets-no-mails
  - name: pools
    rules:
      - alert: PoolDrift
        expr: max by (service) (winemall_pool_drift) > 0
        for: 10s
        labels:
          severity: page
        annotations:
          summary: "Redis and PostgreSQL differ by {{ $value }} units in a pool of {{ $labels.service }}; the pool is paused"
          runbook_url: docs/runbook.md#a-sale-event-is-not-open
  - name: servers
    rules:
      - alert: DatabaseRewound
        # It stays until an operator resolves the data loss.
        expr: max by (service) (winemall_database_rewound) > 0
        labels:
          severity: page
        annotations:
          summary: "The database of {{ $labels.service }} has lost transactions that it had confirmed"
          runbook_url: docs/runbook.md#a-database-has-lost-data
      - alert: ClocksDiffer
        # Each instance has a clock of its own. A stock hold outlasts its payment deadline by only 15 s.
        expr: abs(winemall_clock_offset_seconds) > 2
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "The clocks of {{ $labels.server }} and {{ $labels.service }} {{ $labels.instance }} differ by {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#clocks-differ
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
          summary: "{{ $labels.job }} {{ $labels.instance }} does not respond"
          runbook_url: docs/runbook.md#a-part-is-down
      - alert: ServiceGone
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
          runbook_url: docs/runbook.md#a-part-is-down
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
          summary: "{{ $labels.name }} does not respond to the gateway"
          runbook_url: docs/runbook.md#a-part-is-down
      - alert: GatewayErrors
        # More than the requests that fail because one process dies.
        expr: >-
          sum(rate(http_server_requests_seconds_count{service="gateway", status=~"5.."}[2m]))
          / sum(rate(http_server_requests_seconds_count{service="gateway"}[2m])) > 0.01
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of all requests to the gateway get a 5xx response"
          runbook_url: docs/runbook.md#a-part-is-down
      - alert: DatabaseConnectionsShort
        # Requests that wait for a connection get 503 after three seconds.
        expr: sum by (service, instance) (hikaricp_connections_pending) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} threads of {{ $labels.service }} wait for a database connection"
          runbook_url: docs/runbook.md#database-connections-are-short
      - alert: RedisUnavailable
        # A failover is over before this fires. LimitsWithoutRedis covers the gateway.
        expr: min by (service) (winemall_redis_up{service!="gateway"}) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "{{ $labels.service }} cannot write to Redis; entries or claims get 503"
          runbook_url: docs/runbook.md#redis-is-lost
      - alert: LimitsWithoutRedis
        expr: sum(increase(winemall_limits_local_total[1m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Each gateway applies the rate limits by itself: Redis does not respond"
          runbook_url: docs/runbook.md#redis-is-lost
      - alert: GatewayOverloaded
        # Polls are shed in every large release; visitors should queue only briefly.
        expr: sum(winemall_waiting_room_visitors) > 0 or sum(increase(winemall_requests_shed_total{priority="BROWSING"}[1m])) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The gateway is overloaded, and queues new visitors or sheds catalogue requests"
          runbook_url: docs/runbook.md#the-gateway-sheds-load
      - alert: LiveFeedLost
        expr: min(winemall_live_feed_connected) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "A gateway gets no changes of orders, so its open pages are not updated"
          runbook_url: docs/runbook.md#a-part-is-down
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
          runbook_url: docs/runbook.md#a-saga-is-stuck
      - alert: SagasPausedForLong
        # The holds of paused sagas still expire.
        expr: max(winemall_sagas_stuck{reason="PAUSED"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} sagas are still paused by an operator"
          runbook_url: docs/runbook.md#a-saga-is-stuck
      - alert: SagaUndecidedForLong
        # Without replies a saga ends as OVERDUE after at most three and a half minutes.
        expr: max(winemall_sagas_oldest_age_seconds{state=~"ORDER_PENDING|CHECK_STOCK|APPLY_COUPON"}) > 300
        labels:
          severity: page
        annotations:
          summary: "An order has been undecided for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#a-saga-is-stuck
      - alert: SagasUncounted
        expr: absent(winemall_sagas_open)
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The number of open sagas is not reported"
          runbook_url: docs/runbook.md#a-part-is-down
      - alert: OrdersOverdueOrStockLost
        # The shop causes these cancellations: a step took too long, or the stock was no longer held.
        expr: sum by (reason) (increase(winemall_saga_ended_total{reason=~"OVERDUE|STOCK_LOST"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} orders ended as {{ $labels.reason }} in ten minutes"
          runbook_url: docs/runbook.md#orders-end-as-overdue-or-stock_lost
  - name: messages
    rules:
      - alert: OutboxOld
        # Messages are sent within milliseconds, after a crash within the lease of 15 s.
        expr: max by (service) (winemall_outbox_oldest_age_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: "A message of {{ $labels.service }} has been in the outbox for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#messages-stay-in-the-outbox
      - alert: OutboxParked
        expr: max by (service) (winemall_outbox_parked) > 0
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} messages of {{ $labels.service }} are parked after too many attempts"
          runbook_url: docs/runbook.md#messages-stay-in-the-outbox
      - alert: ConsumerBehind
        # One instance handles about 1,000 records a second, so this takes it ten seconds; and the lag
        # does not shrink.
        expr: >-
          sum by (service, client_id) (kafka_consumer_fetch_manager_records_lag) > 10000
          and sum by (service, client_id) (delta(kafka_consumer_fetch_manager_records_lag[2m])) >= 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.client_id }} is {{ $value }} records behind and does not catch up"
          runbook_url: docs/runbook.md#a-consumer-is-behind
      - alert: PollsReplayed
        # Handling records one by one is many times slower, and means that a listener throws.
        expr: sum by (service, consumer) (increase(winemall_poll_replays_total[5m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Polls of {{ $labels.consumer }} ({{ $labels.service }}) fail and are replayed record by record"
          runbook_url: docs/runbook.md#a-consumer-is-behind
  - name: payments
    rules:
      - alert: PaymentsUnanswered
        expr: sum(max by (status) (winemall_payment_unanswered)) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "The payment provider has not answered for {{ $value }} payments"
          runbook_url: docs/runbook.md#payments-do-not-settle
      - alert: BallotAwaitsBeacon
        expr: max(winemall_ballot_beacon_wait_seconds) > 600
        labels:
          severity: warning
        annotations:
          summary: "The draw of a ballot has waited for the beacon for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#a-ballot-waits-for-the-beacon
      - alert: PaymentsDoNotMove
        # Open payments are retried at least every five seconds.
        expr: max by (status) (winemall_payment_oldest_age_seconds) > 60
        labels:
          severity: page
        annotations:
          summary: "A payment has been in status {{ $labels.status }} for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#payments-do-not-settle
      - alert: PaymentKeyRefused
        expr: sum(increase(winemall_payment_key_refused_total[5m])) > 0
        labels:
          severity: page
        annotations:
          summary: "The payment provider refuses our API key"
          runbook_url: docs/runbook.md#payments-do-not-settle
      - alert: PaymentProviderSilent
        expr: max(max_over_time(resilience4j_circuitbreaker_state{name="payment-provider",state="open"}[30s])) == 1
        for: 1m
        labels:
          severity: page
        annotations:
          summary: "The payment provider does not respond"
          runbook_url: docs/runbook.md#payments-do-not-settle
      - alert: RefundsHang
        expr: >-
          max(winemall_payment_refunds_oldest_age_seconds{state="REQUESTED"}) > 300
          or max(winemall_payment_refunds_oldest_age_seconds{state="ACCEPTED"}) > 864000
        labels:
          severity: ticket
        annotations:
          summary: "A refund has not moved for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#a-refund-hangs-or-has-failed
      - alert: RefundFailed
        expr: max(winemall_payment_refunds{state="FAILED"}) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} refunds have failed, and wait for staff"
          runbook_url: docs/runbook.md#a-refund-hangs-or-has-failed
      - alert: InvoicesNotIssued
        expr: max(winemall_invoices_failing) > 0 or min(winemall_invoices_delay_seconds) > 900
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: "Invoices or credit notes are not being issued"
          runbook_url: docs/runbook.md#invoices-are-not-issued
      - alert: PaymentsDiffer
        expr: max(winemall_payment_differences) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value }} payments differ from the provider's ledger"
          runbook_url: docs/runbook.md#a-payment-differs-from-the-ledger
      - alert: PaymentDisputed
        expr: max(winemall_payment_disputes) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} payments are disputed"
          runbook_url: docs/runbook.md#a-payment-is-disputed
  - name: stock
    rules:
      - alert: HoldsOverdue
        # Expired holds do not count, but backorders are filled only when the holds are removed.
        expr: max(winemall_stock_holds_overdue) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} expired holds are not removed"
          runbook_url: docs/runbook.md#expired-holds-are-not-removed
      - alert: FactorySilent
        # Calls are retried for longer than this.
        expr: max(max_over_time(resilience4j_circuitbreaker_state{name="factory",state="open"}[1m])) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The supplier does not respond"
          runbook_url: docs/runbook.md#the-supplier-takes-no-orders
  - name: mails
    rules:
      - alert: MailsOld
        # Mails are sent within seconds, but 10,000 at once take twelve minutes at SES's 14 a second.
        # Announcements, invitations, invoices and reminders of releases may be many more, and wait for all other mails.
        expr: max by (kind) (winemall_mail_oldest_age_seconds{kind!~"ANNOUNCEMENT|ACCOUNT_INVITATION|INVOICE_ISSUED|RELEASE_REMINDER"}) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A mail of kind {{ $labels.kind }} has been waiting for {{ $value | humanizeDuration }}"
          runbook_url: docs/runbook.md#mails-do-not-leave
      - alert: MailsFailed
        expr: sum by (kind) (increase(winemall_mail_failed_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} mails of kind {{ $labels.kind }} failed in ten minutes"
          runbook_url: docs/runbook.md#mails-do-not-leave
      - alert: MailsInDoubt
        expr: max(winemall_mail_in_doubt) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} mails are IN_DOUBT: an operator has to decide whether to send them again"
          runbook_url: docs/runbook.md#mails-do-not-leave
  - name: webhooks
    rules:
      - alert: WebhooksFailing
        expr: max(winemall_webhook_endpoints_failing) > 0
        for: 1h
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} webhook endpoints have not accepted events, which are given up after five days"
          runbook_url: docs/runbook.md#a-webhook-fails
  - name: sale-events
    rules:
      - alert: EntryResultsDropped
        expr: sum(increase(winemall_event_results_dropped_total[5m])) > 0
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value | humanize }} entry results are missing from the entry history"
          runbook_url: docs/runbook.md#entry-results-are-dropped
