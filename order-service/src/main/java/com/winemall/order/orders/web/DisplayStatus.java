package com.winemall.order.orders.web;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import org.jspecify.annotations.Nullable;

/// The state that pages show for an order. It is the order's status, unless one of the last four
/// says more.
public enum DisplayStatus {
    PENDING,
    BACKORDERED,
    NOTPAYED,
    PAYING,
    PREPARING,
    SHIPPING,
    DELIVERED,
    READY,
    COLLECTED,
    STOCK_OUT,
    TIMEOUT,
    CANCELLED,
    PACKED,
    ON_HOLD,
    WITHDRAWN,
    REFUNDED;

    /// @param hold the hold that the reader may see. A postponement was agreed, so it is no problem
    static DisplayStatus of(Order order, @Nullable FulfilmentHold hold) {
        if (order.isRefunded()) {
            return REFUNDED;
        }
        if (order.isWithdrawn()) {
            return WITHDRAWN;
        }
        if (order.status().isInShop() && hold != null && hold != FulfilmentHold.POSTPONED) {
            return ON_HOLD;
        }
        return switch (order.status()) {
            case PENDING -> PENDING;
            case BACKORDERED -> BACKORDERED;
            case NOTPAYED -> NOTPAYED;
            case PAYING -> PAYING;
            case PREPARING -> order.handover().packedAt() == null ? PREPARING : PACKED;
            case SHIPPING -> SHIPPING;
            case DELIVERED -> DELIVERED;
            case READY -> READY;
            case COLLECTED -> COLLECTED;
            case STOCK_OUT -> STOCK_OUT;
            case TIMEOUT -> TIMEOUT;
            case CANCELLED -> CANCELLED;
        };
    }
}
