package com.winemall.contracts;

/// Why an order was cancelled. Also shown in the customer's order.
public enum CancelReason {
    STOCK_OUT,
    PROMO_CODE_REJECTED,
    PRODUCT_NOT_FOUND,
    PAYMENT_TIMEOUT,
    CUSTOMER_REQUEST,
    OPERATOR,
    INELIGIBLE,
    OVERDUE,
    STOCK_LOST,
    WAIT_EXPIRED,
    SOLD_AT_POS,
    AMOUNT_MISMATCH
}
