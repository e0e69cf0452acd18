package com.winemall.order.sales.wish;

import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderTimes;
import com.winemall.order.sales.CallOffs;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.SaleEvent;
import com.winemall.order.sales.SaleEvents;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.PlaceOrderHandler;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Grants a customer's wish for more units with an ordinary order at the event's price. The event
/// has returned its units by then, so the order gets what is free, and nothing that is kept for the
/// product's queue.
@Component
@Transactional
class GrantWishHandler {

    private static final Logger log = LoggerFactory.getLogger(GrantWishHandler.class);

    private final SaleEvents events;
    private final Wishes wishes;
    private final CallOffs callOffs;
    private final PlaceOrderHandler placing;
    private final OrderTimes times;
    private final Clock clock;

    GrantWishHandler(
            SaleEvents events,
            Wishes wishes,
            CallOffs callOffs,
            PlaceOrderHandler placing,
            OrderTimes times,
            Clock clock) {
        this.events = events;
        this.wishes = wishes;
        this.callOffs = callOffs;
        this.placing = placing;
        this.times = times;
        this.clock = clock;
    }

    /// @param orderId of the order to place
    Outcome handle(EventId eventId, UUID wishId, int quantity, OrderId orderId) {
        // Locked, so that a call-off sees the order or prevents it.
        var event = events.lock(eventId).orElseThrow();
        if (callOffs.find(eventId).isPresent()) {
            return new Outcome.CalledOff();
        }
        var wish = wishes.lock(eventId, wishId).orElse(null);
        if (wish == null) {
            return new Outcome.NotFound();
        }
        if (wish.orderId() != null) {
            return new Outcome.GrantedBefore(wish.orderId());
        }
        if (quantity > wish.quantity()) {
            return new Outcome.TooMany(wish.quantity());
        }

        if (event.status() != EventStatus.CLOSED) {
            return new Outcome.NotClosed();
        }
        var order = order(orderId, wish, quantity, event);
        if (!(placing.placeGranted(order) instanceof PlaceOrder.Outcome.Placed)) {
            return new Outcome.TooManyUnpaid();
        }
        wishes.grant(wishId, quantity, orderId);
        log.atInfo()
                .addKeyValue("eventId", eventId)
                .addKeyValue("orderId", orderId)
                .addKeyValue("quantity", quantity)
                .log("wish granted");
        return new Outcome.Granted(wish.granted(quantity, orderId), order);
    }

    private Order order(OrderId id, Wish wish, int quantity, SaleEvent event) {
        long price = Objects.requireNonNull(event.plan().price());
        return Order.placed(
                        id,
                        wish.customerId(),
                        List.of(LineItem.agreed(event.plan().productId(), quantity, price)),
                        WhenOutOfStock.CANCEL,
                        Order.Checkout.NONE,
                        null,
                        times,
                        clock.instant())
                .payableWithin(event.plan().paymentWindow());
    }

    sealed interface Outcome {

        record Granted(Wish wish, Order order) implements Outcome {}

        /// The customer has withdrawn the wish or left, or there was none.
        record NotFound() implements Outcome {}

        record GrantedBefore(OrderId orderId) implements Outcome {}

        record TooMany(int wished) implements Outcome {}

        /// The event has not returned its units yet.
        record NotClosed() implements Outcome {}

        record CalledOff() implements Outcome {}

        /// The customer has reached the limit of unpaid orders.
        record TooManyUnpaid() implements Outcome {}
    }
}
