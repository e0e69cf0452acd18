package com.winemall.firstcome;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to enter a pool.
///
/// @param reference a new id for what the admission would become, such as an order. The admission
///   may end up with another id, for example if the arrival is repeated.
/// @param request identifies a repeated request, which gets the stored answer
/// @param ticket issued by the waiting room
/// @param wave null if the pool opens to all at once
/// @param at when the request reached the gateway; null for now
/// @param lotteryWindow how long before an opening arrivals take part in its [Lottery]
public record Arrival(
        UUID person,
        UUID reference,
        @Nullable String request,
        int quantity,
        @Nullable String ticket,
        @Nullable Wave wave,
        @Nullable Instant at,
        Duration lotteryWindow) {

    /// An arrival at this moment, at a pool with the shortest lottery.
    public Arrival(
            UUID person,
            UUID reference,
            @Nullable String request,
            int quantity,
            @Nullable String ticket,
            @Nullable Wave wave) {
        this(person, reference, request, quantity, ticket, wave, null, Lottery.WINDOW_MIN);
    }

    /// Returns this arrival without its time, so that a caller who has waited and asks again counts
    /// as arriving now.
    Arrival later() {
        return new Arrival(person, reference, request, quantity, ticket, wave, null, lotteryWindow);
    }

    Arrival withReference(UUID other) {
        return new Arrival(person, other, request, quantity, ticket, wave, at, lotteryWindow);
    }
}
