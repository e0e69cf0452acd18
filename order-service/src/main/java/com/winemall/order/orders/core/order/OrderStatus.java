package com.winemall.order.orders.core.order;

import com.fasterxml.jackson.annotation.JsonValue;

/// The status that customers see. [OrderTransition] lists the allowed changes.
public enum OrderStatus {
    /// The saga is deciding.
    PENDING,
    /// The order waits for stock, and nothing is reserved for it yet.
    BACKORDERED,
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

    private static final String BACKORDERED_ON_THE_WIRE = "RESERVED";

    /// Reads what [#toString] writes.
    ///
    /// @throws IllegalArgumentException for any other text
    public static OrderStatus of(String text) {
        return text.equals(BACKORDERED_ON_THE_WIRE) ? BACKORDERED : valueOf(text);
    }

    /// Returns the name that the HTTP API, the tables and files have. Use it instead of `name()`.
    @JsonValue
    @Override
    public String toString() {
        return this == BACKORDERED ? BACKORDERED_ON_THE_WIRE : name();
    }

    /// Whether the saga is still deciding.
    public boolean isUndecided() {
        return this == PENDING || this == BACKORDERED;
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
