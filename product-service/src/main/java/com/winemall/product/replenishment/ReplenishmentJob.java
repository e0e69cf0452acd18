package com.winemall.product.replenishment;

import com.winemall.contracts.product.ProductEvent.ReplenishmentFailed;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.ProductEvents;
import com.winemall.product.stock.StockBatch;
import com.winemall.product.stock.StockRepository;
import com.winemall.product.stock.StockWatcher;
import com.winemall.starter.jobs.LeasedJob;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.deadletter.DeadLetterWriter;
import com.winemall.starter.messaging.outbox.Outbox;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.validation.annotation.Validated;

/// Opens a request for each product that runs low, unless one is already in progress. It then calls
/// the supplier until the supplier accepts the order or the last retry has failed.
@Component
class ReplenishmentJob extends LeasedJob<Replenishment> implements StockWatcher {

    /// The consumer named in the dead letter of a failed request. When the letter is redriven, this
    /// consumer opens the request again.
    static final String CONSUMER = "supplier";

    private static final Logger log = LoggerFactory.getLogger(ReplenishmentJob.class);

    /// The supplier is an old system, and more concurrent calls would only slow it down.
    private static final int CONCURRENCY_MAX = 3;

    /// The lease must be longer than the connect timeout and the time limit of a call together.
    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final Duration CIRCUIT_OPEN_DELAY = Duration.ofSeconds(3);

    private final ReplenishmentRepository replenishments;
    private final StockRepository stocks;
    private final SupplierClient supplier;
    private final Outbox outbox;
    private final DeadLetterWriter deadLetters;
    private final ReplenishmentSettings settings;
    private final TransactionOperations transaction;
    private final Clock clock;

    ReplenishmentJob(
            ReplenishmentRepository replenishments,
            StockRepository stocks,
            SupplierClient supplier,
            Outbox outbox,
            DeadLetterWriter deadLetters,
            ReplenishmentSettings settings,
            TransactionOperations transaction,
            Clock clock) {
        super("supplier", CONCURRENCY_MAX, LEASE, clock);
        this.replenishments = replenishments;
        this.stocks = stocks;
        this.supplier = supplier;
        this.outbox = outbox;
        this.deadLetters = deadLetters;
        this.settings = settings;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Opens requests for what the batch needs. If a poll is delivered again, its request already
    /// exists and no second one is opened.
    @Override
    public void changed(StockBatch batch) {
        var needs = batch.reorderNeeds();
        if (needs.isEmpty()) {
            return;
        }
        var failedSince = batch.now().minus(settings.failureCooldown());
        var opened = replenishments.open(needs, failedSince, leaseEnd(), batch.now());
        if (opened.isEmpty()) {
            return;
        }
        callAfterCommit(opened);
        opened.forEach(request ->
                log.atInfo()
                        .addKeyValue("replenishmentId", request.id())
                        .addKeyValue("productId", request.productId())
                        .addKeyValue("quantity", request.quantity())
                        .log("replenishment requested"));
    }

    @Override
    public String dueCondition() {
        return "(select min(next_attempt_at) from replenishment where status = 'OPEN') <= :now";
    }

    @Override
    protected List<Replenishment> lease(Instant now, Instant until, int max) {
        return replenishments.lease(now, until, max);
    }

    @Override
    protected void call(Replenishment request) {
        switch (supplier.order(request)) {
            case SupplierClient.Accepted _ -> {
                replenishments.ordered(request.id(), clock.instant());
                logged(Level.INFO, request).log("ordered from the supplier");
            }
            case SupplierClient.Rejected(var reason) -> fail(request, reason);
            case SupplierClient.Failed(var reason) -> retry(request, reason);
            case SupplierClient.CircuitOpen _ ->
                    replenishments.postpone(request.id(), clock.instant().plus(CIRCUIT_OPEN_DELAY));
        }
    }

    private void retry(Replenishment request, String reason) {
        if (request.attempts() >= settings.retryDelays().size()) {
            fail(request, reason);
            return;
        }
        var delay = settings.retryDelays().get(request.attempts());
        var now = clock.instant();
        replenishments.retry(request.id(), reason, now.plus(delay), now);
        logged(Level.WARN, request)
                .addKeyValue("reason", reason)
                .addKeyValue("retryIn", delay)
                .log("supplier request failed");
    }

    /// Marks the request as failed. The stock manager gets an email, and operators get a dead
    /// letter with which they can open the request again.
    private void fail(Replenishment request, String reason) {
        transaction.executeWithoutResult(_ -> {
            // The stock is locked before the request, in the same order as when a delivery is
            // counted.
            long version = stocks.nextVersion(request.productId());
            var now = clock.instant();
            replenishments
                    .fail(request.id(), reason, now)
                    .ifPresent(failure -> {
                        outbox.add(
                                ProductEvents.outgoing(
                                        new ReplenishmentFailed(
                                                request.productId(),
                                                version,
                                                request.id(),
                                                failure.title(),
                                                request.quantity(),
                                                failure.attempts(),
                                                reason,
                                                failure.stockManagerEmail(),
                                                now)));
                        deadLetters.add(message(request), CONSUMER, reason, failure.attempts());
                        logged(Level.ERROR, request)
                                .addKeyValue("reason", reason)
                                .log("replenishment request failed");
                    });
        });
    }

    private static Outgoing message(Replenishment request) {
        return Outgoing.to(
                Topics.PRODUCT_REPLENISHMENTS,
                request.id() + "/request",
                new RequestReplenishment(
                        request.id(),
                        request.productId(),
                        request.quantity(),
                        request.createdAt()));
    }

    @Override
    protected Object idOf(Replenishment request) {
        return request.id();
    }

    private static LoggingEventBuilder logged(Level level, Replenishment request) {
        return log.atLevel(level)
                .addKeyValue("replenishmentId", request.id())
                .addKeyValue("productId", request.productId())
                .addKeyValue("attempt", request.attempts() + 1);
    }

    /// @param retryDelays the wait before each retry. If the last retry fails, the request has
    ///   failed
    /// @param failureCooldown how long after a failed request no new one is opened for the product.
    ///   The supplier would fail again, and the stock manager would get another email
    @Validated
    @ConfigurationProperties("winemall.replenishment")
    record ReplenishmentSettings(
            @DefaultValue({"1s", "3s", "10s", "1m", "5m"}) @Size(max = 20)
                    List<Duration> retryDelays,
            @DefaultValue("15m") Duration failureCooldown) {}
}
