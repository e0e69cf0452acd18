package com.winemall.orchestrator.saga;

/// The state of a saga. Stored, and shown to operators.
public enum SagaState {
    ORDER_PENDING,
    /// Only an order that has a coupon and may have to wait for stock passes through this state.
    CHECK_COUPON,
    CHECK_STOCK,
    /// Out of stock: the order is backordered.
    AWAIT_STOCK,
    APPLY_COUPON,
    /// Stock and coupon are reserved; the customer has to pay.
    ORDER_COMPLETED,
    COMMIT_STOCK,
    /// The stock is sold to this order; order-service may capture the payment.
    ORDER_PAID,
    ROLLBACK_COMMIT,
    ROLLBACK_COUPON,
    ROLLBACK_STOCK,
    /// All steps are compensated.
    ORDER_CANCELED;

    public boolean isEnded() {
        return this == ORDER_PAID || this == ORDER_CANCELED;
    }

    /// Whether an operator may cancel the saga. A completed order is cancelled through
    /// order-service.
    boolean isCancelable() {
        return switch (this) {
            case ORDER_PENDING,
                    CHECK_COUPON,
                    CHECK_STOCK,
                    AWAIT_STOCK,
                    APPLY_COUPON,
                    COMMIT_STOCK ->
                    true;
            case ORDER_COMPLETED,
                    ORDER_PAID,
                    ROLLBACK_COMMIT,
                    ROLLBACK_COUPON,
                    ROLLBACK_STOCK,
                    ORDER_CANCELED ->
                    false;
        };
    }
}
