package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleContext;
import com.winemall.order.sales.core.sale.SaleEffects;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Changes the holdings of an allocation, and records each change among the effects to be stored.
public record AllocationChanges(
        SaleEffects effects, SaleContext context, Supplier<AllocationBalances> source) {

    AllocationBalances balances() {
        return source.get();
    }

    public void put(Share share) {
        if (!share.equals(balances().shareOf(share.customerId()))) {
            balances().put(share);
            effects.shares().put(share.customerId(), share);
        }
    }

    public void remove(CustomerId customer) {
        balances().remove(customer);
        effects.unlisted().add(customer);
    }

    /// Adds an entry without an order to the log.
    public void log(
            Action action, @Nullable CustomerId customer, int quantity, @Nullable String staff) {
        effects.log()
                .add(
                        AllocationLogEntry.withoutOrder(
                                context.now(), action, customer, quantity, staff));
    }

    /// Places an order of one wine for a customer who may be away.
    ///
    /// @param action the log action: GRANTED or GRANTED_MANUALLY
    public AllocationOrder draw(
            Sale sale, Action action, CustomerId customer, int quantity, @Nullable String staff) {
        var origin = action == Action.GRANTED ? OrderOrigin.ALLOCATION_REQUEST : OrderOrigin.STAFF;
        var order =
                place(
                        customer,
                        List.of(sale.line(quantity)),
                        sale.terms(origin, WhenOutOfStock.BACKORDER));
        return logDraw(action, order, quantity, null, staff);
    }

    /// The caller has to log a draw in the list of each line's wine.
    Order place(CustomerId customer, List<LineItem> lines, Placement.Terms terms) {
        var id = new OrderId(context.ids().get());
        var order = Order.ofSale(id, customer, lines, terms, context.orderTimes(), context.now());
        effects.placedOrders().add(order);
        return order;
    }

    AllocationOrder logDraw(
            Action action,
            Order order,
            int quantity,
            @Nullable String key,
            @Nullable String staff) {
        var customer = order.customerId();
        effects.log()
                .add(
                        new AllocationLogEntry(
                                context.now(), action, customer, quantity, order.id(), key, staff));
        var draw =
                new AllocationOrder(
                        action,
                        customer,
                        order.id(),
                        quantity,
                        quantity,
                        key,
                        AllocationOrder.State.UNPAID);
        balances().add(draw);
        return draw;
    }
}
