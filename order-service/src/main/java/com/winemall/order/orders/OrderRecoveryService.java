package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.storage.OrderRepository;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Restores an order that the database has lost, as a cancelled one. Its customer then finds it at
/// its URL, and is notified and refunded like the customer of any other cancelled order.
@Component
@Transactional
public class OrderRecoveryService {

    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final Clock clock;

    OrderRecoveryService(OrderRepository orders, OrderChangeService orderChanges, Clock clock) {
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.clock = clock;
    }

    /// The order belongs to no sale, because its sale has lost the record of it, too.
    ///
    /// @param lines the line items; empty if no service still has them
    /// @param intent the provider's record of its money; null if there is none, or it is not known
    /// @param message the message for the customer
    /// @return false if the order exists; nothing has changed then
    public boolean cancel(
            OrderId id,
            CustomerId customer,
            List<OrderLine> lines,
            @Nullable Intent intent,
            String message) {
        if (orders.find(id).isPresent()) {
            return false;
        }
        var items =
                lines.stream()
                        .map(it -> LineItem.ordered(it.productId(), it.quantity(), null))
                        .toList();
        orderChanges.insertWithOutboxEvents(
                List.of(
                        Order.placed(
                                id,
                                customer,
                                items,
                                WhenOutOfStock.CANCEL,
                                Checkout.NONE,
                                null,
                                OrderTimes.STANDARD,
                                clock.instant())));
        return orderChanges.change(id, it -> it.repairs().end(intent, message)).orElseThrow();
    }
}
