package com.winemall.order.ordering;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.core.Cancelled;
import com.winemall.order.core.Order;
import com.winemall.order.core.OrderStatus;
import com.winemall.order.core.OrderTimes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Cancels an order that was not shipped, or asks the saga to while it is still deciding. Money
/// that was paid is refunded.
@Component
public class CancelOrderHandler {

    private static final Logger log = LoggerFactory.getLogger(CancelOrderHandler.class);

    private final Orders orders;
    private final OrderBatches batches;
    private final OrderWatchers watchers;
    private final OrderTimes times;

    CancelOrderHandler(
            Orders orders, OrderBatches batches, OrderWatchers watchers, OrderTimes times) {
        this.orders = orders;
        this.batches = batches;
        this.watchers = watchers;
        this.times = times;
    }

    /// Waits for a payment under way to end first.
    ///
    /// @param operator may cancel any order, and others only their own
    /// @param note the reason in the caller's words
    /// @param message of an operator, for the customer
    /// @return empty if there is no such order, or it belongs to another customer
    public Optional<Cancelled> handle(
            OrderId id,
            CustomerId who,
            boolean operator,
            @Nullable String note,
            @Nullable String message) {
        var outcome = cancel(id, who, operator, note, message);
        if (outcome.orElse(null) instanceof Cancelled.NotPossible(var order, _)
                && order.status() == OrderStatus.PAYING) {
            awaitPayment(order);
            return cancel(id, who, operator, note, message);
        }
        return outcome;
    }

    /// Waits some seconds until the order has another status.
    public void awaitPayment(Order order) {
        try (var watch = watchers.watch(order, it -> it.status() != order.status())) {
            // It may have ended before the watch began.
            orders.find(order.id()).ifPresent(watchers::changed);
            watch.await(times.paymentTimeout(), order);
        }
    }

    private Optional<Cancelled> cancel(
            OrderId id,
            CustomerId who,
            boolean operator,
            @Nullable String note,
            @Nullable String message) {
        var outcome =
                batches.change(
                        id,
                        order -> operator || order.customerId().equals(who),
                        it -> it.cancel(it.order().cancellationBy(who, note, message)));
        if (outcome.orElse(null) instanceof Cancelled.Done) {
            log.atInfo().addKeyValue("orderId", id).log("order cancellation requested");
        }
        return outcome;
    }
}
