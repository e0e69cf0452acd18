package com.winemall.order.orders;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.outbox.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/// Announces a stored batch: to other services through the outbox, to waiting requests, to each
/// [OrderBatchListener], and in the log.
@Component
class OrderBatchPublisher {

    private static final Logger log = LoggerFactory.getLogger(OrderChangeService.class);

    private final Outbox outbox;
    private final OrderChangePublisher changes;
    private final Supplier<List<OrderBatchListener>> listeners;

    OrderBatchPublisher(
            Outbox outbox,
            OrderChangePublisher changes,
            ObjectProvider<OrderBatchListener> listeners) {
        this.outbox = outbox;
        this.changes = changes;
        // The listeners are looked up lazily, because some of them change orders themselves.
        this.listeners = SingletonSupplier.of(() -> listeners.stream().toList());
    }

    /// Call it in the transaction that has stored the batch.
    void publish(OrderBatch batch) {
        outbox.add(messages(batch));
        // This comes before the listeners' slower work, because requests on this instance are
        // waiting for the notification.
        changes.publish(batch.ordersToNotifyAbout());
        listeners.get().forEach(listener -> listener.stored(batch));
        AfterCommit.run(() -> log(batch));
    }

    /// Creates the outgoing messages. Their ids are derived from the order, so a resent message has
    /// the same id.
    private static List<Outgoing> messages(OrderBatch batch) {
        List<Outgoing> messages = new ArrayList<>();
        for (var event :
                Stream.concat(batch.events().stream(), batch.orderUpdatedEvents().stream())
                        .toList()) {
            var id =
                    event.orderId()
                            + "/"
                            + event.getClass().getSimpleName()
                            + "/"
                            + event.version();
            messages.add(
                    Outgoing.to(Topics.ORDER_EVENTS, id, event)
                            .withTraceparent(traceOf(batch, event.orderId())));
        }

        return messages;
    }

    private static @Nullable String traceOf(OrderBatch batch, OrderId id) {
        return batch.get(id).order().checkout().traceparent();
    }

    private static void log(OrderBatch batch) {
        for (var order : batch.placedOrders()) {
            log.atInfo().addKeyValue("orderId", order.id()).log("order placed");
        }
        for (var order : batch.changedOrders()) {
            if (order.status() != order.stateBefore().progress().status()) {
                log.atInfo()
                        .addKeyValue("orderId", order.id())
                        .addKeyValue("from", order.stateBefore().progress().status())
                        .addKeyValue("to", order.status())
                        .addKeyValue("reason", order.progress().reason())
                        .log("order status changed");
            }
        }
        for (var adjustment : batch.changedAdjustments()) {
            log.atInfo()
                    .addKeyValue("orderId", adjustment.orderId())
                    .addKeyValue("adjustmentId", adjustment.id())
                    .addKeyValue("amount", adjustment.amount())
                    .addKeyValue("stockSettled", adjustment.isStockSettled())
                    .log("order adjusted");
        }
        for (var withdrawal : batch.changedWithdrawals()) {
            log.atInfo()
                    .addKeyValue("orderId", withdrawal.orderId())
                    .addKeyValue("withdrawalId", withdrawal.id())
                    .addKeyValue("status", withdrawal.status())
                    .log("withdrawal changed");
        }
        for (var dispute : batch.changedDisputes()) {
            log.atWarn()
                    .addKeyValue("orderId", dispute.orderId())
                    .addKeyValue("status", dispute.dispute().status())
                    .log("dispute changed");
        }
    }
}
