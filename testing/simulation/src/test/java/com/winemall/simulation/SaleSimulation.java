package com.winemall.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.winemall.order.sales.core.sale.SaleKind;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Simulates releases, allocations and ballots. It takes the same properties as
/// [PlaceOrderSimulation].
class SaleSimulation {

    private static final long SEEDS_DEFAULT = 500;
    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", SEEDS_DEFAULT);
    private static final long FIRST = Long.getLong("winemall.simulation.first", 1);

    @Test
    void no_unit_of_a_release_is_promised_twice_and_none_is_lost() {
        simulate(
                SaleKind.RELEASE,
                "ADMISSION PAID",
                "ADMISSION ENDED",
                "ALLOCATION_REQUEST PAID",
                "ALLOCATION_REQUEST ENDED",
                "SaleCancelled",
                "several wines paid",
                "kept without a wine that was cancelled",
                "deleted",
                "written off",
                "sold at the POS",
                "returned to stock");
    }

    @Test
    void no_unit_of_an_allocation_is_promised_twice_and_none_is_lost() {
        simulate(
                SaleKind.ALLOCATION,
                "SHARE PAID",
                "SHARE ENDED",
                "ALLOCATION_REQUEST PAID",
                "ALLOCATION_REQUEST ENDED",
                "STAFF PAID",
                "STAFF ENDED",
                "AllocationOffered",
                "AllocationEnding",
                "AllocationWithdrawn",
                "AllocationRequestNotGranted",
                "SaleCancelled",
                "several wines paid",
                "kept without a wine that was cancelled",
                "deleted",
                "written off",
                "sold at the POS",
                "returned to stock");
    }

    @Test
    void each_bottle_of_a_ballot_follows_the_rules_or_the_verifier_says_otherwise() {
        simulate(
                SaleKind.BALLOT,
                "BALLOT PAID",
                "BALLOT ENDED",
                "BALLOT WRITTEN_OFF",
                "BallotListed",
                "BallotLost",
                "BallotWinReduced",
                "next lot",
                "ORDERED",
                "PAID",
                "LAPSED",
                "CANCELLED CUSTOMER",
                "CANCELLED STAFF",
                "CANCELLED SHOP",
                "REFUNDED",
                "PASSED_ON",
                "PASSED_OVER WINS_MAX",
                "PASSED_OVER ACCOUNT_DELETED",
                "TAKEN_BACK",
                "ADDED",
                "WRITTEN_OFF",
                "SOLD_AT_COUNTER",
                "CLOSED ENDED",
                "CLOSED CALLED_OFF",
                "SHELVED",
                "expired after a bank statement",
                "expired after an entry",
                "expired after an API key",
                "expired after an account change",
                "expired after a deadline",
                "expired after a part of the order",
                "paid after a write by staff",
                "kept for a transfer",
                "voided",
                "SaleCancelled",
                "several wines paid",
                "kept without a wine that was cancelled",
                "deleted",
                "written off",
                "sold at the POS",
                "returned to stock");
    }

    private static void simulate(SaleKind kind, String... expected) {
        var occurred =
                LongStream.range(FIRST, FIRST + SEEDS)
                        .parallel()
                        .mapToObj(seed -> live(kind, seed))
                        .flatMap(Set::stream)
                        .collect(Collectors.toSet());

        // What never occurs is not tested.
        if (SEEDS >= SEEDS_DEFAULT) {
            assertThat(occurred).containsExactlyInAnyOrder(expected);
        }
    }

    private static Set<String> live(SaleKind kind, long seed) {
        try {
            return new SaleWorld(kind, seed, false).live();
        } catch (RuntimeException e) {
            var traced = new SaleWorld(kind, seed, true);
            assertThatException().as("seed %d fails again", seed).isThrownBy(traced::live);
            throw new Violation(
                    "seed " + seed + ": " + e + "\n" + String.join("\n", traced.trace()), e);
        }
    }
}
