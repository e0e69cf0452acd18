package com.winemall.starter.clients.api.order;

import com.winemall.starter.clients.ReadTimeout;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that says whether an email may ask a customer to pay, and by when.
/// The order's events may still be in flight.
@ReadTimeout(seconds = 4)
public interface PaymentDueLookupApi {

    @GetExchange("/lookups/orders/{id}/payment-due")
    PaymentDue paymentDue(@PathVariable UUID id);

    /// @param deadline the deadline if the email is sent now; present if the payment is due
    record PaymentDue(State state, @Nullable Instant deadline) {}

    enum State {
        DUE,
        /// The payment is due, and its window starts with the payment request, which is unsent.
        AWAITS_REQUEST,
        /// The order cannot be paid at this moment, but may be later.
        UNDECIDED,
        /// The order is paid, has ended or does not exist.
        NOT_DUE
    }
}
