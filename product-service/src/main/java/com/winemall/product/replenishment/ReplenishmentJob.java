package com.winemall.product.replenishment;

import com.winemall.product.stock.StockWatcher;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.starter.jobs.LeasedJob;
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
import org.springframework.validation.annotation.Validated;

/// Opens a request for each product that runs low, unless one is already in progress. It then calls
/// the supplier until the supplier accepts the order or the last retry has failed.
@Component
class ReplenishmentJob extends LeasedJob<Replenishment> implements StockWatcher {

    private static final Logger log = LoggerFactory.getLogger(ReplenishmentJob.class);

    /// The supplier is an old system, and more concurrent calls would only slow it down.
    private static final int CONCURRENCY_MAX = 3;

    /// The lease must be longer than the connect timeout and the time limit of a call together.
    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final Duration CIRCUIT_OPEN_DELAY = Duration.ofSeconds(3);

    private final ReplenishmentRepository replenishments;
    private final SupplierClient supplier;
    private final FailReplenishmentHandler failing;
    private final ReplenishmentSettings settings;
    private final Clock clock;

    ReplenishmentJob(
            ReplenishmentRepository replenishments,
            SupplierClient supplier,
            FailReplenishmentHandler failing,
            ReplenishmentSettings settings,
            Clock clock) {
        super("supplier", CONCURRENCY_MAX, LEASE, clock);
        this.replenishments = replenishments;
        this.supplier = supplier;
        this.failing = failing;
        this.settings = settings;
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
            case SupplierClient.Rejected(var reason) -> failing.handle(request, reason);
            case SupplierClient.Failed(var reason) -> retry(request, reason);
            case SupplierClient.CircuitOpen _ ->
                    replenishments.postpone(request.id(), clock.instant().plus(CIRCUIT_OPEN_DELAY));
        }
    }

    private void retry(Replenishment request, String reason) {
        if (request.attempts() >= settings.retryDelays().size()) {
            failing.handle(request, reason);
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

    @Override
    protected Object idOf(Replenishment request) {
        return request.id();
    }

    private static LoggingEventBuilder logged(Level level, Replenishment request) {
        return request.identifyIn(log.atLevel(level));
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
