package com.winemall.firstcome;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An entry to a pool that has waited at the gateway, whether it came as a request or on the
/// connection of an open page.
///
/// @param token the customer's access token, which has yet to be verified
/// @param quantity at least 1
/// @param key the header `Idempotency-Key`
/// @param ticket the header `Queue-Ticket`
public record BatchedEntry(
        UUID poolId, String token, int quantity, @Nullable String key, @Nullable String ticket) {

    /// Leaves the token out.
    @Override
    public String toString() {
        return "BatchedEntry[" + poolId + "]";
    }
}
