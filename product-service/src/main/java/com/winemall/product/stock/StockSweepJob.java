package com.winemall.product.stock;

import com.winemall.starter.jobs.PollingJob;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import org.springframework.stereotype.Component;

/// Ends expired waits and fills backorders, also for products that no order requests.
@Component
class StockSweepJob implements PollingJob {

    private final StockRepository stocks;
    private final StockChangeService changes;
    private final Clock clock;

    StockSweepJob(StockRepository stocks, StockChangeService changes, Clock clock) {
        this.stocks = stocks;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "stock";
    }

    @Override
    public int batchMax() {
        return 50;
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(500);
    }

    @Override
    public String dueCondition() {
        return "exists (select from stock where missing > 0 or waiting > 0)";
    }

    @Override
    public int handleDue(int max) {
        var now = clock.instant();
        var products = stocks.toSweep(now, max);
        if (!products.isEmpty()) {
            changes.store(stocks.load(new HashSet<>(products), now));
        }
        // Returning 0 makes the next batch wait for the interval. Otherwise a product whose
        // backorder queue needs more units than there are would be found again at once.
        return 0;
    }
}
