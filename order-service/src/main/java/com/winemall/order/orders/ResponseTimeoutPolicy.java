package com.winemall.order.orders;

import java.time.Duration;
import org.springframework.stereotype.Component;

/// How long a request waits for another service before it responds without the result. The work
/// continues asynchronously. These are real seconds, and the gateway waits longer.
@Component
public class ResponseTimeoutPolicy {

    /// For the saga and the capture, or for product-service to hold the stock longer.
    public Duration payment() {
        return Duration.ofSeconds(5);
    }

    /// For the end of a payment that is in progress when its order is to be cancelled.
    public Duration cancellation() {
        return Duration.ofSeconds(4);
    }

    /// For product-service to reply about a sale that was planned or changed.
    public Duration units() {
        return Duration.ofSeconds(2);
    }

    /// For a sale that an operator opens. A release that has its units already waits for its start,
    /// so this has to be longer than `SaleTimes.ALLOTMENT_LEAD`.
    public Duration opening() {
        return Duration.ofSeconds(8);
    }
}
