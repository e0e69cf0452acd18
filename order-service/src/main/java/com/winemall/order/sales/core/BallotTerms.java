package com.winemall.order.sales.core;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The times and limits of a ballot, which takes entries from the start of its sale (ADR 92).
///
/// @param listClosesAt until then, staff can exclude entries
/// @param winsMax how many of the wines one person can win; absent for all
/// @param beacon absent if only the shop's secret decides
public record BallotTerms(
        Instant entriesUntil,
        Instant listClosesAt,
        Instant drawAt,
        @Nullable Integer winsMax,
        Beacon.@Nullable Round beacon) {

    /// @param offer of the kind BALLOT
    public static BallotTerms of(Offer offer) {
        return Objects.requireNonNull(offer.first().plan().ballot());
    }
}
