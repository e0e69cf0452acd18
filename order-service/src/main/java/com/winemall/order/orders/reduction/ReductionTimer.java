package com.winemall.order.orders.reduction;

import com.winemall.order.orders.OrderBatches;
import com.winemall.starter.jobs.PollingJob;
import java.time.Clock;
import org.springframework.stereotype.Component;

/// Repeats the event of each reduction until its stock is settled.
@Component
class ReductionTimer implements PollingJob {

    private final Reductions reductions;
    private final OrderBatches batches;
    private final Clock clock;

    ReductionTimer(Reductions reductions, OrderBatches batches, Clock clock) {
        this.reductions = reductions;
        this.batches = batches;
        this.clock = clock;
    }

    @Override
    public String jobName() {
        return "order-reductions";
    }

    @Override
    public int handleDue(int max) {
        var due = reductions.dueOrders(clock.instant(), max);
        batches.changeAll(due, batch -> batch.all().forEach(it -> it.reductions().handleDue()));
        return due.size();
    }
}
