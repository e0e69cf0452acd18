package com.winemall.order.orders.core.actions;

/// What a customer or staff can request for an order.
public enum OrderAction {
    // Payment
    PAY,
    CHOOSE_PAYMENT_METHOD,
    EXTEND_PAYMENT,
    EXTEND_DEADLINE,
    RECORD_MONEY,
    RECORD_REPAYMENT,
    REINSTATE,

    // Destination
    CHOOSE_FULFILMENT,
    CHANGE_ADDRESS,
    SWITCH_TO_PICKUP,
    SWITCH_TO_DELIVERY,
    JOIN_BOX,
    ADD_WINES,
    POSTPONE,

    // Fulfilment
    RELEASE_HOLD,
    SEND_TO_CELLAR,
    PACK,
    UNPACK,
    SHIP,
    UNDO_SHIPMENT,
    DELIVER,
    UNDO_DELIVERY,
    MAKE_READY,
    UNDO_READINESS,
    HAND_OVER,

    // Cancellations and returns
    CANCEL,
    CANCEL_ITEMS,
    WITHDRAW,
    REFUND,
    REPLACE
}
