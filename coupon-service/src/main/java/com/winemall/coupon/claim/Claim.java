package com.winemall.coupon.claim;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A customer's request for a coupon.
///
/// @param key the idempotency key, or null if the request has none
/// @param arrivedAt the arrival time at the gateway; null for now
public record Claim(
        CustomerId customerId, @Nullable IdempotencyKey key, @Nullable Instant arrivedAt) {}
