package com.winemall.coupon.claim;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A customer's request for a coupon.
///
/// @param key null if the request has no `Idempotency-Key`
/// @param arrivedAt at the gateway; null for now
public record Claim(
        CustomerId customerId, @Nullable IdempotencyKey key, @Nullable Instant arrivedAt) {}
