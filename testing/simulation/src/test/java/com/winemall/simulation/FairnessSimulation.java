package com.winemall.simulation;

import static org.assertj.core.api.Assertions.assertThatException;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates one [Outage] for each seed, and the components take turns.
/// `-Dwinemall.simulation.seeds=10000` runs more of them.
class FairnessSimulation {

    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", 100);

    @ParameterizedTest
    @EnumSource
    void a_customer_who_keeps_trying_within_the_window_gets_the_order(Outage.Component component) {
        LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> seed % Outage.Component.values().length == component.ordinal())
                .parallel()
                .forEach(seed -> live(seed, component));
    }

    private static void live(long seed, Outage.Component component) {
        try {
            new Outage(seed, component, false).live();
        } catch (RuntimeException e) {
            var traced = new Outage(seed, component, true);
            assertThatException().as("seed %d fails again", seed).isThrownBy(traced::live);
            throw new Violation("seed %d: %s\n%s".formatted(seed, e, traced.trace()), e);
        }
    }
}
