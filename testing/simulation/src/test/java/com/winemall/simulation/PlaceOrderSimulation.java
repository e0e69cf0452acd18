package com.winemall.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Simulates one shop for each seed. `-Dwinemall.simulation.seeds=100000` runs more of them,
/// `-Dwinemall.simulation.first=…` others.
class PlaceOrderSimulation {

    /// With these, orders reach every one of the [#ENDINGS].
    private static final long SEEDS_DEFAULT = 2_000;

    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", SEEDS_DEFAULT);
    private static final long FIRST = Long.getLong("winemall.simulation.first", 1);

    private static final Set<String> ENDINGS =
            Set.of(
                    "PREPARING",
                    "PREPARING after a backorder",
                    "PREPARING after a backorder at the full price",
                    "PREPARING of a sale",
                    "PREPARING for nothing",
                    "PREPARING with cash",
                    "PREPARING, approved before the grace period",
                    "PREPARING, approved before the grace period, tab closed",
                    "PREPARING, approved during the grace period",
                    "PREPARING, approved during the grace period, tab closed",
                    "TIMEOUT, approved after the grace period",
                    "TIMEOUT, approved after the grace period, tab closed",
                    "PREPARING after processing",
                    "TIMEOUT after processing",
                    // The total changed while the customer was at the bank.
                    "AMOUNT_MISMATCH, refunded",
                    "PAYMENT_TIMEOUT with cash",
                    "CUSTOMER_REQUEST with cash",
                    "SHIPPING",
                    "COLLECTED",
                    "DELIVERED",
                    // A part of them.
                    "PREPARING, refunded",
                    "DELIVERED, refunded",
                    "STOCK_OUT",
                    "STOCK_OUT of a sale",
                    "PROMO_CODE_REJECTED",
                    "SOLD_AT_POS",
                    "SOLD_AT_POS, voided",
                    "WAIT_EXPIRED",
                    "PAYMENT_TIMEOUT",
                    // Authorised after the deadline.
                    "PAYMENT_TIMEOUT, voided",
                    // Charged after the order had ended.
                    "PAYMENT_TIMEOUT, refunded",
                    "CUSTOMER_REQUEST",
                    "CUSTOMER_REQUEST, refunded",
                    // The saga was slow, and the customer did not pay afterwards.
                    "OVERDUE",
                    // The capture failed.
                    "OVERDUE, voided",
                    // Not collected.
                    "OVERDUE, refunded",
                    "OPERATOR",
                    // During COMMIT_STOCK.
                    "OPERATOR, voided");

    @Test
    void no_order_is_half_done() {
        var endings =
                LongStream.range(FIRST, FIRST + SEEDS)
                        .parallel()
                        .mapToObj(PlaceOrderSimulation::live)
                        .flatMap(Set::stream)
                        .collect(Collectors.toSet());

        // An end that never occurs is not tested.
        if (SEEDS >= SEEDS_DEFAULT) {
            assertThat(endings).containsAll(ENDINGS);
        }
    }

    /// @return how the orders ended
    private static Set<String> live(long seed) {
        var world = new World(seed, false);
        try {
            world.live();
        } catch (RuntimeException e) {
            throw new Violation("seed " + seed + ": " + e + "\n" + trace(seed), e);
        }
        return world.endings();
    }

    private static String trace(long seed) {
        var world = new World(seed, true);
        assertThatException().as("seed %d fails again", seed).isThrownBy(world::live);
        return String.join("\n", world.trace());
    }
}
