package com.winemall.settings;

import java.time.Duration;

/// @param paymentWindow how long an accepted order can be paid
/// @param reservationWindow how long an order can be paid if the customer may be away: the order
///   was backordered or came from a waitlist, grants an allocation request, or was placed by staff
public record TimesToPay(
        @Setting(
                        initial = "5m",
                        min = "1m",
                        max = "7d",
                        required = true,
                        property = "winemall.orders.payment-window")
                Duration paymentWindow,
        @Setting(
                        initial = "24h",
                        min = "1m",
                        max = "7d",
                        required = true,
                        property = "winemall.orders.reservation-window")
                Duration reservationWindow)
        implements Section {}
