package com.winemall.order.orders.core.rules;

import com.winemall.order.orders.core.actions.OrderFacts;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.OrderDispute;
import com.winemall.order.orders.core.refunds.WithdrawalPeriod;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The facts as a transaction sees them, with its locks and its changes.
record BatchFacts(OrderBatch batch) implements OrderFacts {

    @Override
    public Instant now() {
        return batch.now;
    }

    @Override
    public FulfilmentSettings fulfilment() {
        return batch.settings.fulfilment();
    }

    @Override
    public long chargeMin() {
        return batch.settings.payments().chargeMin();
    }

    @Override
    public List<Order> othersInBoxOf(Order order) {
        return batch.othersInBoxOf(order);
    }

    @Override
    public Order originalOf(Order replacement) {
        var id = Objects.requireNonNull(replacement.placement().replaces());
        return batch.otherOrders.of(Set.of(id)).iterator().next();
    }

    @Override
    public List<OrderDispute> disputesOf(Order order) {
        return batch.disputes.of(order);
    }

    @Override
    public WithdrawalPeriod withdrawalPeriodOf(Order order) {
        return WithdrawalPeriod.of(
                order, batch.settings.law(), batch.closedDays(), batch.publicHolidays);
    }

    @Override
    public boolean isShippingStopped() {
        return batch.isShippingStopped();
    }
}
