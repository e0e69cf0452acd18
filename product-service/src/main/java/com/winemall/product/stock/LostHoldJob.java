package com.winemall.product.stock;

import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.product.stock.core.Hold;
import com.winemall.starter.jobs.PollingJob;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Releases the holds that have outlived their orders, because a data loss has taken the order, its
/// saga or the release (ADR 4). It never decides by time: order-service says which orders are over.
@Component
class LostHoldJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(LostHoldJob.class);

    /// Most holds end sooner, and need no lookup.
    private static final Duration AGE_MIN = Duration.ofMinutes(15);

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final AbandonedOrderClient orders;
    private final TransactionOperations transaction;
    private final Clock clock;

    private volatile int releasedInLastRun;

    LostHoldJob(
            StockRepository stocks,
            StockChangeService changes,
            AbandonedOrderClient orders,
            TransactionOperations transaction,
            MeterRegistry meters,
            Clock clock) {
        this.stocks = stocks;
        this.changes = changes;
        this.orders = orders;
        this.transaction = transaction;
        this.clock = clock;
        Gauge.builder("winemall.stock.holds.overdue", () -> releasedInLastRun)
                .description("holds that had outlived their orders at the last check")
                .register(meters);
    }

    @Override
    public String jobName() {
        return "lost-holds";
    }

    @Override
    public Duration interval() {
        return Duration.ofMinutes(5);
    }

    /// Every run updates the gauge.
    @Override
    public String dueCondition() {
        return "true";
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    public int handleDue(int max) {
        releasedInLastRun =
                stocks.unpaidBefore(clock.instant().minus(AGE_MIN)).stream()
                        .gather(Gatherers.windowFixed(max))
                        .mapToInt(this::releaseAbandoned)
                        .sum();
        return 0;
    }

    private int releaseAbandoned(List<Hold> holds) {
        var abandoned = orders.abandonedAmong(holds.stream().map(Hold::orderId).collect(toSet()));
        var lost = holds.stream().filter(it -> abandoned.contains(it.orderId())).toList();
        if (!lost.isEmpty()) {
            transaction.executeWithoutResult(_ -> release(lost, abandoned));
            abandoned.forEach(it ->
                    log.atWarn()
                            .addKeyValue("orderId", it)
                            .log("hold released: its order is over"));
        }
        return lost.size();
    }

    private void release(List<Hold> lost, Set<OrderId> ofOrders) {
        var products = lost.stream().map(Hold::productId).collect(toSet());
        var batch = stocks.load(products, ofOrders, Set.of(), clock.instant());
        for (var hold : lost) {
            var line = new OrderLine(hold.productId(), hold.quantity());
            batch.handle(new ReleaseStock(hold.commandId(), hold.orderId(), List.of(line)));
        }
        changes.store(batch);
    }
}
