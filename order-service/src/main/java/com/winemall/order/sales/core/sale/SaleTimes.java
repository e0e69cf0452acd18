package com.winemall.order.sales.core.sale;

import java.time.Duration;
import java.time.Instant;

/// The times that all sales share.
public final class SaleTimes {

    /// A release requests its allotment this long before its start.
    public static final Duration ALLOTMENT_LEAD = Duration.ofSeconds(5);

    /// A request for which there were too few units is retried after this delay.
    public static final Duration ALLOTMENT_RETRY_DELAY = Duration.ofSeconds(30);

    /// A request without a reply from product-service is resent after this time.
    public static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    /// An ended sale checks at this interval whether it can return its units.
    public static final Duration RETURN_INTERVAL = Duration.ofSeconds(1);

    private SaleTimes() {}

    public static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
