package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.CancellationOutcome;
import com.winemall.order.orders.core.rules.LockedOrder;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Cancels an order that was not shipped. If the saga is still deciding about the order, this
/// requests the cancellation from the saga. Money that was paid is refunded.
@Component
public class CancelOrderHandler {

    private static final Logger log = LoggerFactory.getLogger(CancelOrderHandler.class);

    private final OrderChangeService orderChanges;
    private final OrderWatcherRegistry watchers;
    private final ResponseTimeoutPolicy timeouts;

    CancelOrderHandler(
            OrderChangeService orderChanges,
            OrderWatcherRegistry watchers,
            ResponseTimeoutPolicy timeouts) {
        this.orderChanges = orderChanges;
        this.watchers = watchers;
        this.timeouts = timeouts;
    }

    /// Cancels the order. If a payment is in progress, this first waits a few seconds for it to
    /// end.
    ///
    /// @param isAllowed whether the caller may cancel this order
    /// @param cancellationOf the function that creates the cancellation, with its reason and notes,
    ///   from the locked order
    /// @return empty if there is no such order, or the caller may not cancel it
    public Optional<CancellationOutcome> handle(
            OrderId id,
            Predicate<Order> isAllowed,
            Function<Order, Order.Cancellation> cancellationOf) {
        Function<LockedOrder, CancellationOutcome> cancel =
                it -> it.cancel(cancellationOf.apply(it.order()));
        var outcome = orderChanges.change(id, isAllowed, cancel);
        if (outcome.orElse(null) instanceof CancellationOutcome.NotPossible(var order, _)
                && order.status() == OrderStatus.PAYING) {
            awaitPayment(order);
            outcome = orderChanges.change(id, isAllowed, cancel);
        }
        if (outcome.orElse(null) instanceof CancellationOutcome.Done) {
            log.atInfo().addKeyValue("orderId", id).log("order cancellation requested");
        }
        return outcome;
    }

    /// Waits until the order has another status, but at most for
    /// [ResponseTimeoutPolicy#cancellation].
    public void awaitPayment(Order order) {
        watchers.await(order, it -> it.status() != order.status(), timeouts.cancellation());
    }
}
