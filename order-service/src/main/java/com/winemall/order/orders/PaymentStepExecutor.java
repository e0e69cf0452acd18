package com.winemall.order.orders;

import com.winemall.order.orders.core.payments.Payment;
import java.util.Collection;

/// Executes the payment steps that the order rules request, such as a capture or a void.
/// `PaymentJob` implements it, in a module that depends on this one.
public interface PaymentStepExecutor {

    /// Sends each payment's provider request once the current transaction has committed. The
    /// payment's status selects the request: CAPTURING is captured.
    ///
    /// @param leased payments that the current transaction has stored with a lease
    void executeAfterCommit(Collection<Payment> leased);
}
