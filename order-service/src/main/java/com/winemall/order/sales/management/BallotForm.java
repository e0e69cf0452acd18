package com.winemall.order.sales.management;

import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A ballot's schedule and rules.
///
/// @param entriesUntil the entry deadline
/// @param listClosesAt when the entry list closes; defaults to `entriesUntil`
/// @param drawAt the scheduled time of the draw
/// @param winsMax the maximum number of wines that one customer can win; absent for no limit
/// @param usesBeacon whether the draw uses the public randomness beacon; defaults to true if the
///   shop has one configured
record BallotForm(
        @NotNull Instant entriesUntil,
        @Nullable Instant listClosesAt,
        @NotNull Instant drawAt,
        @Nullable @Min(1) @Max(Offer.ITEMS_MAX) Integer winsMax,
        @Nullable Boolean usesBeacon) {

    private static final Duration ENTRIES_MAX = Duration.ofDays(56);

    /// Names the round of the beacon. A server that could not verify it is noticed now, and not at
    /// the draw.
    BallotTerms terms(Beacon beacon) {
        var round = Boolean.FALSE.equals(usesBeacon) ? null : beacon.roundAt(drawAt).orElse(null);
        if (round == null && Boolean.TRUE.equals(usesBeacon)) {
            throw ProblemException.invalid("ballot.usesBeacon", "needs a shop that has a beacon");
        }
        if (round != null && !beacon.canVerify()) {
            throw ProblemException.invalid(
                    "ballot.usesBeacon",
                    "must be false while the server cannot verify the beacon; its log has the reason");
        }
        return new BallotTerms(
                entriesUntil,
                Objects.requireNonNullElse(listClosesAt, entriesUntil),
                drawAt,
                winsMax,
                round);
    }

    static void requireValid(SaleKind kind, SalePlan plan, List<InvalidField> problems) {
        var terms = plan.ballot();
        NewSale.require(
                (kind == SaleKind.BALLOT) == (terms != null),
                "ballot",
                "must be present for the kind BALLOT, and only for it",
                problems);
        if (terms == null) {
            return;
        }
        NewSale.require(
                !plan.hasWaitlist()
                        && plan.arrivalsPerSecond() == null
                        && plan.tiers().isEmpty()
                        && plan.safeguards().lotteryWindow() == null,
                "kind",
                "BALLOT has no hasWaitlist, arrivalsPerSecond, tiers or lotteryWindow",
                problems);
        var window = Duration.between(plan.startsAt(), terms.entriesUntil());
        NewSale.require(
                window.isPositive() && window.compareTo(ENTRIES_MAX) <= 0,
                "ballot.entriesUntil",
                "must be after startsAt, by eight weeks at most",
                problems);
        NewSale.require(
                !terms.listClosesAt().isBefore(terms.entriesUntil()),
                "ballot.listClosesAt",
                "must not be before entriesUntil",
                problems);
        NewSale.require(
                terms.drawAt().isAfter(terms.listClosesAt())
                        && terms.drawAt().isBefore(plan.endsAt()),
                "ballot.drawAt",
                "must be after the list has closed, and before endsAt",
                problems);
    }
}
