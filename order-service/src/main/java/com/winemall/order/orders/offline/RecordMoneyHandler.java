package com.winemall.order.orders.offline;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Records money, and waits a few seconds for the saga to commit the stock if the order is paid
/// with it.
@Component
public class RecordMoneyHandler {

    private final OrderChangeService orderChanges;
    private final OrderWatcherRegistry watchers;

    RecordMoneyHandler(OrderChangeService orderChanges, OrderWatcherRegistry watchers) {
        this.orderChanges = orderChanges;
        this.watchers = watchers;
    }

    /// @return empty if there is no such order
    public Optional<Outcome> handle(OrderId id, Function<OfflinePaymentRules, Outcome> rule) {
        var outcome = orderChanges.change(id, it -> rule.apply(it.offlinePayment()));
        if (outcome.orElse(null) instanceof Outcome.Done(var order)
                && order.status() == OrderStatus.PAYING) {
            return Optional.of(
                    new Outcome.Done(
                            watchers.awaitAndReload(
                                    order, it -> it.status() != OrderStatus.PAYING)));
        }
        return outcome;
    }
}
