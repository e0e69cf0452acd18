package com.winemall.order.orders;

import com.winemall.order.orders.core.OrderStatus;
import com.winemall.starter.jobs.PollingJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// The timer that calls [LockedOrder#handleDue] for each order that is due.
@Component
class OrderTimer implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(OrderTimer.class);

    private final OrderBatches batches;

    OrderTimer(OrderBatches batches) {
        this.batches = batches;
    }

    @Override
    public String jobName() {
        return "orders";
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from customer_order) <= :now";
    }

    @Override
    public int handleDue(int max) {
        var due = batches.handleDue(max);
        for (var order : due) {
            // An order that still waits for its customer has got more time.
            boolean waitsForCustomer =
                    order.status() == OrderStatus.NOTPAYED || order.status() == OrderStatus.READY;
            if (order.status() == order.statusBefore() && !waitsForCustomer) {
                log.atWarn()
                        .addKeyValue("orderId", order.id())
                        .addKeyValue("status", order.status())
                        .log("no answer from the saga; repeating the order's last event");
            }
        }
        return due.size();
    }
}
