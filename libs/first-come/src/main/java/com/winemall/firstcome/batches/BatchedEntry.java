package com.winemall.firstcome.batches;

import com.winemall.starter.secret.Secret;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An entry to a pool that has waited at the gateway, whether it came as a request or on the
/// connection of an open page. Except for its time, all its values are as the client sent them, and
/// have yet to be checked.
///
/// @param token the customer's access token
/// @param body as JSON; absent or empty if the request has none
/// @param key the header `Idempotency-Key`
/// @param ticket the header `Queue-Ticket`
/// @param arrivedAt by the clock of the gateway; absent for now
@SuppressWarnings("ArrayRecordComponent") // never compared
public record BatchedEntry(
        String poolId,
        Secret token,
        byte @Nullable [] body,
        @Nullable String key,
        @Nullable String ticket,
        @Nullable Instant arrivedAt) {}
