package com.winemall.order.orders.core.order;

import java.time.Duration;

/// Timeouts shared by all orders. Only simulations deviate from [#STANDARD].
///
/// @param waitMax the maximum backorder duration
/// @param outcomeTimeout the wait for the saga's outcome before the event is resent
/// @param backorderTimeout the resend interval for a backorder's event
public record OrderTimes(Duration waitMax, Duration outcomeTimeout, Duration backorderTimeout) {

    public static final OrderTimes STANDARD =
            new OrderTimes(Duration.ofDays(7), Duration.ofSeconds(30), Duration.ofMinutes(10));
}
