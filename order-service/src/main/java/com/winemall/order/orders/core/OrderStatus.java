package com.winemall.order.orders.core;

import com.winemall.contracts.CancelReason;

/// The status that customers see.
public enum OrderStatus {
    /// The saga is deciding.
    PENDING,
    /// The order is queued for stock.
    RESERVED,
    /// The order can be paid until its deadline.
    NOTPAYED,
    PAYING,
    PREPARING,
    SHIPPING,
    DELIVERED,
    /// The order waits in a store to be collected.
    READY,
    COLLECTED,
    STOCK_OUT,
    TIMEOUT,
    CANCELLED;

    static OrderStatus endedBy(CancelReason reason) {
        return switch (reason) {
            case STOCK_OUT -> STOCK_OUT;
            case PAYMENT_TIMEOUT -> TIMEOUT;
            case COUPON_REJECTED,
                    PRODUCT_NOT_FOUND,
                    CUSTOMER_REQUEST,
                    OPERATOR,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    SOLD_AT_COUNTER,
                    WAIT_EXPIRED ->
                    CANCELLED;
        };
    }

    /// Whether the saga is still deciding.
    public boolean isUndecided() {
        return this == PENDING || this == RESERVED;
    }

    /// Whether the order is decided, not being paid, and not sent or collected.
    public boolean isCancellableAtOnce() {
        return this == NOTPAYED || this == PREPARING || this == READY;
    }

    /// Whether the order is paid, and the shop still has the wine.
    public boolean isInShop() {
        return this == PREPARING || this == READY;
    }

    /// Whether the carrier or the customer has the wine.
    public boolean hasLeft() {
        return this == SHIPPING || this == DELIVERED || this == COLLECTED;
    }

    /// Whether the order is paid and has not ended.
    public boolean isPaid() {
        return isInShop() || hasLeft();
    }

    public boolean isEnded() {
        return this == STOCK_OUT || this == TIMEOUT || this == CANCELLED;
    }
}
