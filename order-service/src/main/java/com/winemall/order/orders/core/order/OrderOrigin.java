package com.winemall.order.orders.core.order;

/// How an order came to be placed.
public enum OrderOrigin {
    /// The customer ordered from the catalogue.
    CHECKOUT,
    /// Staff placed it for the customer, from the catalogue or an allocation.
    STAFF,
    /// The customer was admitted to a release at once.
    ADMISSION,
    /// The customer waited on the waitlist of a release, and units became free.
    WAITLIST,
    /// The customer took a share of an allocation.
    SHARE,
    /// The customer's request for more units of a sale was granted.
    ALLOCATION_REQUEST,
    /// The customer's lot won in a ballot, or was the next one when units came back.
    BALLOT;

    /// Returns whether the order may be placed while the customer is offline, which gives it the
    /// longer payment window.
    public boolean isUnattended() {
        return switch (this) {
            case STAFF, WAITLIST, ALLOCATION_REQUEST, BALLOT -> true;
            case CHECKOUT, ADMISSION, SHARE -> false;
        };
    }
}
