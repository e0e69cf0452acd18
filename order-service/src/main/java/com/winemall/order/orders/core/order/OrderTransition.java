package com.winemall.order.orders.core.order;

import static com.winemall.order.orders.core.order.OrderStatus.BACKORDERED;
import static com.winemall.order.orders.core.order.OrderStatus.CANCELLED;
import static com.winemall.order.orders.core.order.OrderStatus.COLLECTED;
import static com.winemall.order.orders.core.order.OrderStatus.DELIVERED;
import static com.winemall.order.orders.core.order.OrderStatus.NOTPAYED;
import static com.winemall.order.orders.core.order.OrderStatus.PAYING;
import static com.winemall.order.orders.core.order.OrderStatus.PENDING;
import static com.winemall.order.orders.core.order.OrderStatus.PREPARING;
import static com.winemall.order.orders.core.order.OrderStatus.READY;
import static com.winemall.order.orders.core.order.OrderStatus.SHIPPING;
import static com.winemall.order.orders.core.order.OrderStatus.STOCK_OUT;
import static com.winemall.order.orders.core.order.OrderStatus.TIMEOUT;

import com.winemall.contracts.CancelReason;
import java.util.EnumSet;
import java.util.Set;

/// The order's state machine: every allowed status change. An order starts as `PENDING`, and
/// [Order] rejects any change that is not in this table.
///
/// `OrderTransitionTest` generates the diagram in `docs/concepts/orders.md` from it.
enum OrderTransition {
    // Placement
    BACKORDER(from(PENDING, BACKORDERED), BACKORDERED),
    REQUEST_PAYMENT(from(PENDING, BACKORDERED), NOTPAYED),

    // Payment
    START_PAYMENT(from(NOTPAYED), PAYING),
    AUTHORISE_PAYMENT(from(PAYING), PAYING),
    FAIL_PAYMENT(from(PAYING), NOTPAYED),
    CAPTURE_PAYMENT(from(PAYING), PREPARING),

    // Fulfilment. Repeating a step corrects the parcels or extends the pick-up deadline.
    SHIP(from(PREPARING, SHIPPING), SHIPPING),
    DELIVER(from(SHIPPING), DELIVERED),
    MAKE_READY(from(PREPARING, READY), READY),
    COLLECT(from(PREPARING, READY), COLLECTED),

    // Staff undo a step that they recorded by mistake.
    UNDO_OFFLINE_PAYMENT(from(PREPARING), NOTPAYED),
    UNDO_SHIPMENT(from(SHIPPING), PREPARING),
    UNDO_DELIVERY(from(DELIVERED), SHIPPING),
    UNDO_READY(from(READY), PREPARING),

    // This service ends the order, and then requests compensation from the saga.
    TIME_OUT(from(NOTPAYED, PAYING), TIMEOUT),
    CANCEL(from(PENDING, BACKORDERED, NOTPAYED, PAYING, PREPARING, READY), CANCELLED),

    // The saga has already released the stock, so the order follows it from any active status:
    // after a data loss, the two can disagree about how far the order had come.
    SAGA_SOLD_OUT(fromAnyActive(), STOCK_OUT),
    SAGA_TIMED_OUT(fromAnyActive(), TIMEOUT),
    SAGA_CANCELLED(fromAnyActive(), CANCELLED);

    @SuppressWarnings("ImmutableEnumChecker") // The set is never changed or exposed.
    private final Set<OrderStatus> sources;

    private final OrderStatus target;

    OrderTransition(Set<OrderStatus> sources, OrderStatus target) {
        this.sources = sources;
        this.target = target;
    }

    private static Set<OrderStatus> from(OrderStatus first, OrderStatus... others) {
        return EnumSet.of(first, others);
    }

    private static Set<OrderStatus> fromAnyActive() {
        var active = EnumSet.allOf(OrderStatus.class);
        active.removeIf(OrderStatus::isEnded);
        return active;
    }

    static OrderTransition ofSagaCancellation(CancelReason reason) {
        return switch (reason) {
            case STOCK_OUT -> SAGA_SOLD_OUT;
            case PAYMENT_TIMEOUT -> SAGA_TIMED_OUT;
            case PROMO_CODE_REJECTED,
                    PRODUCT_NOT_FOUND,
                    CUSTOMER_REQUEST,
                    OPERATOR,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    AMOUNT_MISMATCH,
                    SOLD_AT_POS,
                    WAIT_EXPIRED ->
                    SAGA_CANCELLED;
        };
    }

    boolean isAllowedFrom(OrderStatus status) {
        return sources.contains(status);
    }

    OrderStatus target() {
        return target;
    }
}
