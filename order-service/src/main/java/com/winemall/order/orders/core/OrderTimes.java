package com.winemall.order.orders.core;

import java.time.Duration;

/// The times that all orders share. Only simulations use others than [#STANDARD].
///
/// @param waitMax how long an order is backordered at most
/// @param outcomeTimeout how long an order waits for the saga's answer before its event is sent
///   again
/// @param backorderTimeout how long a backorder waits before its event is sent again
public record OrderTimes(Duration waitMax, Duration outcomeTimeout, Duration backorderTimeout) {

    public static final OrderTimes STANDARD =
            new OrderTimes(Duration.ofDays(7), Duration.ofSeconds(30), Duration.ofMinutes(10));
}
