package com.winemall.order.orders.payments;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentExtension;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Gives a customer more time to pay: requests a longer stock hold from product-service, and waits
/// until [ExtensionReplyHandler] has moved the deadline.
@Component
class ExtendPaymentHandler {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final OrderChildRepository<PaymentExtension> extensions;
    private final OrderWatcherRegistry watchers;
    private final ResponseTimeoutPolicy timeouts;

    ExtendPaymentHandler(
            OrderRepository orders,
            OrderChangeService orderChanges,
            OrderChildRepository<PaymentExtension> extensions,
            OrderWatcherRegistry watchers,
            ResponseTimeoutPolicy timeouts) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.extensions = extensions;
        this.watchers = watchers;
        this.timeouts = timeouts;
    }

    /// @return empty if there is no such order, or it belongs to another customer
    Optional<Outcome> handle(OrderId id, CustomerId customer) {
        return orderChanges
                .change(
                        id,
                        order -> order.customerId().equals(customer),
                        it -> it.extension().request())
                .map(it -> it instanceof Outcome.ReplyPending(var order) ? awaitReply(order) : it);
    }

    /// Sets the later deadline to pay or to collect that staff have chosen.
    ///
    /// @return empty if there is no such order
    Optional<Outcome> extendTo(OrderId id, Instant later) {
        return orderChanges
                .change(id, it -> it.deadlines().extendTo(later))
                .map(it -> it instanceof Outcome.ReplyPending(var order) ? awaitReply(order) : it);
    }

    private Outcome awaitReply(Order before) {
        var id = before.id();
        watchers.await(before, _ -> true, timeouts.payment());
        var order = orders.find(id).orElseThrow();
        if (!Objects.equals(order.deadline().paymentDueAt(), before.deadline().paymentDueAt())) {
            return new Outcome.Extended(order);
        }
        if (order.status() != OrderStatus.NOTPAYED) {
            return new Outcome.WrongStatus(order);
        }
        var extension = extensions.of(Set.of(id)).iterator().next();
        return extension.status() == PaymentExtension.Status.REJECTED
                ? new Outcome.OthersWaiting(order)
                : new Outcome.ReplyPending(order);
    }
}
