package com.winemall.firstcome.batches;

import com.winemall.starter.secret.Secret;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A pool entry that was queued at the gateway, received as an HTTP request or over a WebSocket
/// connection. Except for its time, all its values are as the client sent them, and must be
/// validated.
///
/// @param token the customer's access token
/// @param body the request body as JSON; absent or empty if the request has none
/// @param key the header `Idempotency-Key`
/// @param ticket the header `Queue-Ticket`
/// @param arrivedAt the arrival time by the gateway's clock; absent for the current time
@SuppressWarnings("ArrayRecordComponent") // never compared
public record BatchedEntry(
        String poolId,
        Secret token,
        byte @Nullable [] body,
        @Nullable String key,
        @Nullable String ticket,
        @Nullable Instant arrivedAt) {}
