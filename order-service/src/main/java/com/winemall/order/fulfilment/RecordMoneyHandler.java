package com.winemall.order.fulfilment;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderRepository;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Records money, and waits a few seconds for the saga to commit the stock if the order is paid
/// with it.
@Component
class RecordMoneyHandler {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final OrderWatcherRegistry watchers;
    private final ResponseTimeoutPolicy timeouts;

    RecordMoneyHandler(
            OrderRepository orders,
            OrderChangeService orderChanges,
            OrderWatcherRegistry watchers,
            ResponseTimeoutPolicy timeouts) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.watchers = watchers;
        this.timeouts = timeouts;
    }

    /// @return empty if there is no such order
    Optional<Outcome> handle(OrderId id, Function<OfflinePaymentRules, Outcome> rule) {
        var outcome = orderChanges.change(id, it -> rule.apply(it.offlinePayment()));
        if (outcome.orElse(null) instanceof Outcome.Done(var order)
                && order.status() == OrderStatus.PAYING) {
            watchers.await(order, it -> it.status() != OrderStatus.PAYING, timeouts.payment());
            return orders.find(id).map(Outcome.Done::new);
        }
        return outcome;
    }
}
