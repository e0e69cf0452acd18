package com.winemall.order.orders.adjustment;

import com.winemall.order.orders.OrderChangeService;
import com.winemall.starter.jobs.PollingJob;
import java.time.Clock;
import org.springframework.stereotype.Component;

/// Resends the event of each adjustment until its stock is settled.
@Component
class AdjustmentRetryJob implements PollingJob {

    private final AdjustmentRepository adjustments;
    private final OrderChangeService orderChanges;
    private final Clock clock;

    AdjustmentRetryJob(
            AdjustmentRepository adjustments, OrderChangeService orderChanges, Clock clock) {
        this.adjustments = adjustments;
        this.orderChanges = orderChanges;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "order-adjustments";
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from order_adjustment) <= :now";
    }

    @Override
    public int handleDue(int max) {
        var due = adjustments.dueOrders(clock.instant(), max);
        orderChanges.changeAll(
                due, batch -> batch.all().forEach(it -> it.adjustments().handleDue()));
        return due.size();
    }
}
