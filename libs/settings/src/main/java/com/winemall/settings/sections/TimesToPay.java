package com.winemall.settings.sections;

import java.time.Duration;

/// The payment window settings.
///
/// @param paymentWindow the time allowed to pay for an accepted order, as an ISO 8601 duration
/// @param unattendedPaymentWindow the time allowed to pay when the customer may be away, as an ISO
///   8601 duration. Applies to backorders, waitlist orders, granted allocation requests and orders
///   placed by staff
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
                        property = "winemall.orders.unattended-payment-window")
                Duration unattendedPaymentWindow)
        implements Section {}
