package com.winemall.order.orders;

import static com.winemall.starter.messaging.outbox.SagaConsumer.COUPONS;
import static com.winemall.starter.messaging.outbox.SagaConsumer.EVENTS;
import static com.winemall.starter.messaging.outbox.SagaConsumer.OUTCOMES;
import static com.winemall.starter.messaging.outbox.SagaConsumer.REPLIES;
import static com.winemall.starter.messaging.outbox.SagaConsumer.STOCK;

import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.shop.StopTracker;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.starter.messaging.outbox.ResendWatermark;
import com.winemall.starter.messaging.outbox.ResendWatermarkFactory;
import com.winemall.starter.messaging.outbox.SagaConsumer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// The polling job that calls [LockedOrder#handleDue] for each order that is due.
@Component
class OrderTimeoutJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(OrderTimeoutJob.class);

    /// From an order's event through the steps of its saga to the outcome.
    private static final List<SagaConsumer> ROUTE =
            List.of(EVENTS, STOCK, REPLIES, COUPONS, REPLIES, OUTCOMES);

    private final OrderChangeService orderChanges;
    private final StopTracker stops;
    private final ResendWatermark watermark;

    OrderTimeoutJob(
            OrderChangeService orderChanges, StopTracker stops, ResendWatermarkFactory watermarks) {
        this.stops = stops;
        this.orderChanges = orderChanges;
        this.watermark = watermarks.along(ROUTE);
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
        var due = orderChanges.handleDue(stops.reachableUntil(), watermark.poll(), max);
        for (var order : due) {
            // An order that still waits for its customer has got more time.
            boolean waitsForCustomer =
                    order.status() == OrderStatus.NOTPAYED || order.status() == OrderStatus.READY;
            if (order.status() == order.stateBefore().progress().status() && !waitsForCustomer) {
                log.atWarn()
                        .addKeyValue("orderId", order.id())
                        .addKeyValue("status", order.status())
                        .log("no response from the saga; resending the order's last event");
            }
        }
        return due.size();
    }
}
