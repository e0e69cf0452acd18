package com.winemall.order.orders.core.fulfilment;

/// A step in packing an order, which leaves its status unchanged.
public enum PackingStep {
    SENT_TO_CELLAR,
    TAKEN_FROM_CELLAR,
    PACKED,
    UNPACKED
}
