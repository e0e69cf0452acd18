package com.winemall.order.sales.core.rules;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.shares.RoundRobin;
import java.util.List;
import java.util.Objects;

/// The requests of a release get units round-robin, beginning with the oldest request. Each request
/// has one turn and gets at most one order. While requests are open, the release also waits for the
/// units of orders that may end unpaid. Staff can grant the remaining requests later, from the
/// stock.
record OldestRequestFirst(LockedSale sale) implements GrantPolicy {

    @Override
    public boolean grant() {
        if (sale.records.hasUndecidedOrders()) {
            return true;
        }
        var unitsLeft = sale.records.unitsLeft();
        int free = unitsLeft.free() - sale.shrinkage.shortfall();
        var open = sale.records.lockNextRequests(Math.max(1, free));
        if (open.isEmpty() || free <= 0) {
            return !open.isEmpty() && unitsLeft.mayGrow();
        }
        var whole =
                open.stream()
                        .map(request ->
                                order(
                                        new OrderId(sale.context.ids().get()),
                                        request,
                                        request.quantity()))
                        .toList();
        var allowed = sale.context.limits().unitsAllowed(whole);
        var dealt =
                RoundRobin.deal(
                        whole.stream()
                                .mapToInt(order -> Objects.requireNonNull(allowed.get(order.id())))
                                .toArray(),
                        free);
        for (int i = 0; i < dealt.length; i++) {
            var request = open.get(i);
            if (dealt[i] > 0) {
                sale.effects.placedOrders().add(order(whole.get(i).id(), request, dealt[i]));
                request = request.granted(dealt[i], whole.get(i).id());
            }
            sale.effects.requests().add(request);
        }
        return true;
    }

    private Order order(OrderId id, AllocationRequest request, int quantity) {
        var line =
                LineItem.agreed(
                        sale.plan.productId(), quantity, Objects.requireNonNull(sale.plan.price()));
        var terms = sale.current().terms(OrderOrigin.ALLOCATION_REQUEST, WhenOutOfStock.CANCEL);
        return Order.ofSale(
                id,
                request.customerId(),
                List.of(line.from(sale.current().id())),
                terms,
                sale.context.orderTimes(),
                sale.now);
    }
}
