package com.winemall.order.orders.core.order;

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

    /// Whether the saga has yet to reserve the stock or reject the order.
    public boolean awaitsSagaOutcome() {
        return this == PENDING || this == BACKORDERED;
    }

    /// Whether the payment is requested, and has not arrived.
    public boolean awaitsPayment() {
        return this == NOTPAYED || this == PAYING;
    }

    /// Whether the order is decided, not being paid, and not sent or collected.
    public boolean isImmediatelyCancellable() {
        return this == NOTPAYED || this == PREPARING || this == READY;
    }

    /// Whether the order is paid, and the shop still has the wine.
    public boolean isInShop() {
        return this == PREPARING || this == READY;
    }

    /// Whether the carrier or the customer has the wine.
    public boolean isDispatched() {
        return this == SHIPPING || this == DELIVERED || this == COLLECTED;
    }

    /// Whether the order is paid and has not ended.
    public boolean isPaid() {
        return isInShop() || isDispatched();
    }

    public boolean isEnded() {
        return this == STOCK_OUT || this == TIMEOUT || this == CANCELLED;
    }
}
