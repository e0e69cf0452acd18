package com.winemall.order.sales.core.sale;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The times and limits of a ballot, which takes entries from the start of its sale (ADR 92).
///
/// @param listClosesAt when the entry list closes, which is also the deadline for removing an
///   exclusion
/// @param winsMax how many of the wines one person can win; absent for all
/// @param beacon the beacon round, or null if the draw uses only the shop's secret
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

    /// @param offer an offer of kind BALLOT
    public static BallotTerms of(Offer offer) {
        return Objects.requireNonNull(offer.first().plan().ballot());
    }
}
