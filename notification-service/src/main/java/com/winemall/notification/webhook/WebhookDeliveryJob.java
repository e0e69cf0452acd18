package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.notification.staff.AdministratorNoticeJob;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Sends the stored events. It leases an endpoint, not a delivery, so each endpoint has one request
/// at a time and never waits for another one. The first failure ends an endpoint's lease, so a dead
/// one costs the same few requests however many events wait for it.
@Component
class WebhookDeliveryJob extends LeasedJob<WebhookEndpointRepository.LeasedEndpoint> {

    private static final Logger log = LoggerFactory.getLogger(WebhookDeliveryJob.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// No request begins later than this after the first one of a lease.
    private static final Duration SEND_WINDOW = Duration.ofSeconds(10);

    private static final Duration LEASE = SEND_WINDOW.plus(TIMEOUT).plusSeconds(5);
    private static final int DELIVERIES_PER_READ = 50;

    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
    private static final Duration ENDPOINT_DELAY_MAX = Duration.ofMinutes(5);
    private static final Duration DELIVERY_DELAY_MAX = Duration.ofHours(1);

    private final WebhookEndpointRepository endpoints;
    private final WebhookDeliveryRepository deliveries;
    private final WebhookClient client;
    private final AdministratorNoticeJob notices;
    private final TransactionOperations transaction;
    private final Clock clock;

    WebhookDeliveryJob(
            WebhookEndpointRepository endpoints,
            WebhookDeliveryRepository deliveries,
            WebhookClient client,
            AdministratorNoticeJob notices,
            TransactionOperations transaction,
            Clock clock) {
        super("webhooks", WebhookEndpointRepository.MAX, LEASE, clock);
        this.endpoints = endpoints;
        this.deliveries = deliveries;
        this.client = client;
        this.notices = notices;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String dueCondition() {
        return """
        exists (select from webhook_endpoint e
                cross join lateral (
                    select from webhook_delivery d
                    where d.endpoint_id = e.id and d.status = 'PENDING'
                    order by d.attempts, d.due_at
                    limit 1) pending
                where e.active and e.paused_until <= :now and not %s)
        """
                .formatted(WebhookEndpointRepository.IS_SUSPENDED);
    }

    @Override
    protected List<WebhookEndpointRepository.LeasedEndpoint> lease(
            Instant now, Instant until, int max) {
        return endpoints.lease(now, until, max);
    }

    @Override
    protected Object idOf(WebhookEndpointRepository.LeasedEndpoint endpoint) {
        return endpoint.id();
    }

    @Override
    protected void call(WebhookEndpointRepository.LeasedEndpoint endpoint) {
        var end = clock.instant().plus(SEND_WINDOW);
        var due = new ArrayDeque<>(deliveries.due(endpoint.id(), DELIVERIES_PER_READ));
        if (due.isEmpty()) {
            endpoints.release(endpoint);
            return;
        }
        int failures = endpoint.failures();
        do {
            var result = deliver(endpoint, due.remove());
            if (result != Attempt.Result.ACCEPTED) {
                backOff(endpoint, result, failures);
                return;
            }
            failures = 0;
            if (due.isEmpty()) {
                due.addAll(deliveries.due(endpoint.id(), DELIVERIES_PER_READ));
            }
        } while (!due.isEmpty() && isRunning() && clock.instant().isBefore(end));
        endpoints.release(endpoint, Attempt.Result.ACCEPTED, 0, Instant.EPOCH);
    }

    /// An endpoint that has rejected one event may take the others, so it waits only for the next
    /// run of the polling job.
    private void backOff(
            WebhookEndpointRepository.LeasedEndpoint endpoint,
            Attempt.Result result,
            int earlierFailures) {
        var until =
                result == Attempt.Result.REJECTED
                        ? Instant.EPOCH
                        : retryAt(earlierFailures, ENDPOINT_DELAY_MAX);
        transaction.executeWithoutResult(_ -> {
            endpoints.release(endpoint, result, earlierFailures + 1, until);
            endpoints.report(endpoint).ifPresent(notices::add);
        });
        if (earlierFailures == 0 || result == Attempt.Result.GONE) {
            log.atWarn()
                    .addKeyValue("webhookId", endpoint.id())
                    .addKeyValue("result", result)
                    .log("webhook not delivered");
        }
    }

    private Attempt.Result deliver(
            WebhookEndpointRepository.LeasedEndpoint endpoint, WebhookDelivery delivery) {
        var attempt =
                endpoint.secrets().isEmpty()
                        ? Attempt.withoutResponse(Attempt.Result.SECRET_UNREADABLE)
                        : send(endpoint, delivery);
        deliveries.record(
                endpoint.id(),
                delivery.id(),
                attempt,
                retryAt(delivery.attempts(), DELIVERY_DELAY_MAX));
        return attempt.result();
    }

    private Attempt send(
            WebhookEndpointRepository.LeasedEndpoint endpoint, WebhookDelivery delivery) {
        var id = delivery.id().toString();
        long timestamp = clock.instant().getEpochSecond();
        var body = delivery.body().getBytes(UTF_8);
        var signatures =
                endpoint.secrets().stream()
                        .map(secret -> WebhookSecrets.sign(secret, id, timestamp, delivery.body()))
                        .collect(Collectors.joining(" "));
        var headers =
                Map.of(
                        "webhook-id",
                        id,
                        "webhook-timestamp",
                        Long.toString(timestamp),
                        "webhook-signature",
                        signatures);
        return client.post(endpoint.url(), headers, body, TIMEOUT);
    }

    /// The delay doubles with each failure. Jitter shortens it by up to a fifth.
    private Instant retryAt(int earlierFailures, Duration max) {
        long millis =
                Math.min(FIRST_DELAY.toMillis() << Math.min(earlierFailures, 20), max.toMillis());
        return clock.instant()
                .plusMillis(millis - ThreadLocalRandom.current().nextLong(millis / 5));
    }
}
