package com.winemall.order.shop;

import java.time.Instant;

/// When a holiday began, and when the shop opens or has opened again.
public record HolidayPeriod(Instant from, Instant until) {}
