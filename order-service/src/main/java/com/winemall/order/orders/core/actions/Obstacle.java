package com.winemall.order.orders.core.actions;

/// Why an order does not allow an action. The API returns these names as `cause`.
public enum Obstacle {
    WRONG_STATUS,
    ORDER_ON_HOLD,

    // Payment
    PAYMENT_WINDOW_CLOSED,
    /// The deadline has passed, or has already moved for a grace period or an offline payment.
    DEADLINE_FIXED,
    OTHERS_WAITING,
    EXTENSION_LIMIT_REACHED,
    NO_OFFLINE_PAYMENT,
    NO_SURPLUS,
    LAPSED_TOO_LONG_AGO,
    STOCK_NOT_RELEASED,
    ALREADY_REINSTATED,

    // Destination
    NOT_FOR_DELIVERY,
    NOT_FOR_PICKUP,
    METHOD_NOT_OFFERED,
    FULFILMENT_MISSING,
    COUNTRY_NOT_SERVED,
    /// Without its delivery cost, the order would cost less than the provider can charge.
    BELOW_MINIMUM_CHARGE,

    // Boxes
    BOX_SHARED,
    BOX_FULL,
    ADDED_TO_BOX,
    HAS_ADDED_ORDERS,
    /// The delivery was waived, or was priced for another zone than that of the address.
    DELIVERY_NOT_PRICED,

    // Fulfilment
    IN_CELLAR,
    ORDER_PACKED,
    BOX_NOT_PACKED,
    ADDRESS_CHANGED,
    CONTENTS_CHANGED,
    /// A database has lost data, and no audit has identified the affected orders yet.
    SHIPPING_STOPPED,
    REPLACEMENT_NOT_PAID_FOR,

    // Cancellations and returns
    LAST_UNIT,
    IS_REPLACEMENT,
    REFUNDED,
    PAYMENT_DISPUTED,
    WITHDRAWAL_PERIOD_OVER,
    NOTHING_TO_RETURN
}
