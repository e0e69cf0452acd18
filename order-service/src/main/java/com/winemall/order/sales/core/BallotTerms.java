package com.winemall.order.sales.core;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The times and limits of a ballot, which takes entries from the start of its sale (ADR 92).
///
/// @param listClosesAt until then, staff can take an exclusion back
/// @param winsMax how many of the wines one person can win; absent for all
/// @param beacon absent if only the shop's secret decides
public record BallotTerms(
        Instant entriesUntil,
        Instant listClosesAt,
        Instant drawAt,
        @Nullable Integer winsMax,
        Beacon.@Nullable Round beacon) {

    private static final Duration OBJECTION_MIN = Duration.ofHours(1);

    /// Returns until when staff can exclude entries. The second half of the review, and at least an
    /// hour, is left for an excluded customer to object.
    public Instant exclusionsUntil() {
        var half = Duration.between(entriesUntil, listClosesAt).dividedBy(2);
        return listClosesAt.minus(half.compareTo(OBJECTION_MIN) > 0 ? half : OBJECTION_MIN);
    }

    /// @param offer of the kind BALLOT
    public static BallotTerms of(Offer offer) {
        return Objects.requireNonNull(offer.first().plan().ballot());
    }
}
