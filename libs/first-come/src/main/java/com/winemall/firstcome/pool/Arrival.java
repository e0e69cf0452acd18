package com.winemall.firstcome.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to enter a pool.
///
/// @param reference a new id for what the admission would become, such as an order. The admission
///   may end up with another id, for example if the arrival is repeated.
/// @param request identifies a repeated request, which gets the stored answer
/// @param acceptsFewer whether the person takes the units that are free when the turn comes, if
///   these are fewer than `quantity`
/// @param ticket issued by the waiting room
/// @param wave null if the pool opens to all at once
/// @param at when the request reached the gateway; null for now
/// @param lotteryWindow how long before an opening arrivals take part in its [Lottery]
public record Arrival(
        UUID person,
        UUID reference,
        @Nullable String request,
        int quantity,
        boolean acceptsFewer,
        @Nullable String ticket,
        @Nullable Wave wave,
        @Nullable Instant at,
        Duration lotteryWindow) {

    /// An arrival for all units or none at this moment, at a pool with the shortest lottery.
    public Arrival(
            UUID person,
            UUID reference,
            @Nullable String request,
            int quantity,
            @Nullable String ticket,
            @Nullable Wave wave) {
        this(person, reference, request, quantity, false, ticket, wave, null, Lottery.WINDOW_MIN);
    }

    public Arrival withReference(UUID other) {
        return new Arrival(
                person, other, request, quantity, acceptsFewer, ticket, wave, at, lotteryWindow);
    }
}
