package com.winemall.settings;

import java.time.Duration;

/// @param paymentWindow how long an accepted order can be paid
/// @param reservationWindow how long an order can be paid if the customer may be away: the order
///   was backordered or came from a waitlist, grants an allocation request, or was placed by staff
public record TimesToPay(Duration paymentWindow, Duration reservationWindow) implements Section {}
