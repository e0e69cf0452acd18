package com.winemall.product.stock;

import com.winemall.product.stock.core.ReservationReplies;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Publishes the new positions of backorders.
@Component
class BackorderPositionJob implements PollingJob {

    private final StockRepository stocks;
    private final Outbox outbox;

    BackorderPositionJob(StockRepository stocks, Outbox outbox) {
        this.stocks = stocks;
        this.outbox = outbox;
    }

    @Override
    public String jobName() {
        return "backorder-positions";
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(500);
    }

    @Override
    public String dueCondition() {
        return """
        (select true from stock_hold where state = 'BACKORDERED' order by product_id, backorder_seq limit 1)
        """;
    }

    @Override
    public int handleDue(int max) {
        var moved = stocks.updatePositions(max);
        outbox.add(
                moved.stream()
                        .map(ReservationReplies::ofPosition)
                        .map(StockReplies::outgoing)
                        .toList());
        return moved.size();
    }
}
