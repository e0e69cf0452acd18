package com.winemall.order.shop;

import java.time.Instant;

/// A time in which a data loss or an outage kept customers from paying or collecting.
public record PastStop(Instant stoppedAt, Instant resumedAt) {}
