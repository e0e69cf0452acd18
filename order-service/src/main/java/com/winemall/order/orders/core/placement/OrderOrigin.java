package com.winemall.order.orders.core.placement;

/// How an order came to be placed.
public enum OrderOrigin {
    /// The customer ordered from the shelf.
    CHECKOUT,
    /// A member of staff placed it for the customer, from the shelf or from an allocation.
    STAFF,
    /// The customer was admitted to a release at once.
    ADMISSION,
    /// The customer waited in the queue of a release, and units became free.
    QUEUE,
    /// The customer took a share of an allocation.
    SHARE,
    /// The customer's wish for more units of a sale was granted.
    WISH,
    /// The customer's lot won in a ballot, or was the next one when units came back.
    BALLOT;

    /// Returns whether the customer may be away when the order is placed. Such an order gets the
    /// longer time to pay.
    public boolean isUnattended() {
        return switch (this) {
            case STAFF, QUEUE, WISH, BALLOT -> true;
            case CHECKOUT, ADMISSION, SHARE -> false;
        };
    }
}
