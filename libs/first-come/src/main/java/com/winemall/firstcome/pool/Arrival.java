package com.winemall.firstcome.pool;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request to enter a pool.
///
/// @param reference a new ID for what the admission would become, such as an order. The admission
///   may end up with another ID, for example if the arrival is retried.
/// @param request the idempotency key; a retry gets the stored result
/// @param lines the requested lines, in item order; at least one requests units
/// @param minimum the minimum total size of the units; 0 for none. With a minimum, each item needs
///   a line, because the minimum yields to what the person can get.
/// @param acceptsFewer whether the person takes the units that are free when the turn comes, if
///   these are fewer than requested. Otherwise the person gets all lines in full, or nothing.
/// @param ticket the entry queue ticket, if any
/// @param at when the request reached the gateway; null for the current time
/// @param lotteryWindow how long before an opening arrivals take part in its [Lottery]
@RecordBuilder
public record Arrival(
        UUID person,
        UUID reference,
        @Nullable String request,
        List<Line> lines,
        int minimum,
        boolean acceptsFewer,
        @Nullable String ticket,
        @Nullable Instant at,
        Duration lotteryWindow)
        implements ArrivalBuilder.With {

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

    /// An arrival with no idempotency key, ticket or wave.
    public static Arrival forOneUnit(
            UUID person, UUID reference, @Nullable Instant at, Duration lotteryWindow) {
        return new Arrival(person, reference, null, 1, false, null, null, at, lotteryWindow);
    }

    /// @param item the item's position in the pool
    /// @param quantity the requested units; 0 if the person does not request this item
    /// @param size how much one unit counts towards the minimum
    /// @param wave the person's wave; null if the pool opens to all at once. Its times are the same
    ///   in all lines.
    public record Line(int item, int quantity, int size, @Nullable Wave wave) {}
}
