package com.winemall.firstcome.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to enter a pool.
///
/// @param reference a new id for what the admission would become, such as an order. The admission
///   may end up with another id, for example if the arrival is repeated.
/// @param request identifies a repeated request, which gets the stored answer
/// @param lines in the order of their items; at least one asks for units
/// @param minimum the least sum of the sizes of the units; 0 for none. With a minimum, each item
///   needs a line, because the minimum yields to what the person can get.
/// @param acceptsFewer whether the person takes the units that are free when the turn comes, if
///   these are fewer than asked for. Otherwise the person gets all lines in full, or nothing.
/// @param ticket issued by the waiting room
/// @param at when the request reached the gateway; null for now
/// @param lotteryWindow how long before an opening arrivals take part in its [Lottery]
public record Arrival(
        UUID person,
        UUID reference,
        @Nullable String request,
        List<Line> lines,
        int minimum,
        boolean acceptsFewer,
        @Nullable String ticket,
        @Nullable Instant at,
        Duration lotteryWindow) {

    /// An arrival at a pool with one item.
    public Arrival(
            UUID person,
            UUID reference,
            @Nullable String request,
            int quantity,
            boolean acceptsFewer,
            @Nullable String ticket,
            @Nullable Wave wave,
            @Nullable Instant at,
            Duration lotteryWindow) {
        this(
                person,
                reference,
                request,
                List.of(new Line(0, quantity, 1, wave)),
                0,
                acceptsFewer,
                ticket,
                at,
                lotteryWindow);
    }

    public Arrival withReference(UUID other) {
        return new Arrival(
                person, other, request, lines, minimum, acceptsFewer, ticket, at, lotteryWindow);
    }

    /// @param item its position in the pool
    /// @param quantity 0 if the person does not ask for this item
    /// @param size what one unit counts towards the minimum
    /// @param wave null if the pool opens to all at once. Its times are the same in all lines.
    public record Line(int item, int quantity, int size, @Nullable Wave wave) {}
}
