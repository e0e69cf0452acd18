package com.winemall.firstcome;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to enter a pool.
///
/// @param reference a new id for what the admission would become; the admission may have another
/// @param request identifies a repeated request, which gets the stored answer
/// @param ticket issued by the waiting room
/// @param wave null if the pool opens to all at once
public record Arrival(
        UUID person,
        UUID reference,
        @Nullable String request,
        int quantity,
        @Nullable String ticket,
        @Nullable Wave wave) {

    Arrival withReference(UUID other) {
        return new Arrival(person, other, request, quantity, ticket, wave);
    }
}
