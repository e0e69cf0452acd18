package com.winemall.order.sales.core;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderOrigin;
import com.winemall.order.sales.core.LogEntry.Action;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Changes the holdings of an allocation, and notes each change among the effects to be stored.
record ListChanges(SaleEffects effects, SaleContext context, Supplier<Holdings> source) {

    Holdings holdings() {
        return source.get();
    }

    void put(Share share) {
        if (!share.equals(holdings().shareOf(share.customerId()))) {
            holdings().put(share);
            effects.shares().put(share.customerId(), share);
        }
    }

    void remove(CustomerId customer) {
        holdings().remove(customer);
        effects.unlisted().add(customer);
    }

    /// Adds an entry without an order to the log.
    void note(Action action, @Nullable CustomerId customer, int quantity, @Nullable String staff) {
        effects.log()
                .add(new LogEntry(context.now(), action, customer, quantity, null, null, staff));
    }

    /// Places an order that draws from the allotment.
    ///
    /// @param action TAKEN, GRANTED or GIVEN
    Draw draw(
            Sale sale,
            Action action,
            CustomerId customer,
            int quantity,
            @Nullable String key,
            @Nullable String staff) {
        var terms =
                action == Action.TAKEN
                        ? sale.terms(OrderOrigin.SHARE, WhenOutOfStock.CANCEL)
                        : sale.terms(
                                action == Action.GRANTED ? OrderOrigin.WISH : OrderOrigin.STAFF,
                                WhenOutOfStock.RESERVE);
        var orderId = new OrderId(context.ids().get());
        var line = LineItem.ordered(sale.plan().productId(), quantity, null);
        effects.placedOrders()
                .add(
                        Order.ofSale(
                                orderId,
                                customer,
                                List.of(line),
                                terms,
                                context.orderTimes(),
                                context.now()));
        effects.log()
                .add(new LogEntry(context.now(), action, customer, quantity, orderId, key, staff));
        var draw = new Draw(action, customer, orderId, quantity, quantity, key, Draw.State.UNPAID);
        holdings().add(draw);
        return draw;
    }
}
