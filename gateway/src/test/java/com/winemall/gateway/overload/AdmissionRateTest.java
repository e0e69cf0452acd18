package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionRateTest {

    private static final Duration TICK = Duration.ofMillis(100);

    /// The shop is a queue whose delay the controller sees a second late. Half a second of delay is
    /// one unit of congestion.
    @ParameterizedTest
    @ValueSource(ints = {60, 200, 1_000})
    void the_rate_finds_the_capacity_without_tuning(int capacity) {
        var delays = new ArrayDeque<>(Collections.nCopies(10, 0.0));
        double rate = AdmissionRate.MIN;
        double delay = 0;

        for (int tick = 0; tick < 600; tick++) {
            rate = AdmissionRate.next(rate, delays.remove() / 0.5, TICK);
            delay = Math.max(0, delay + (rate / capacity - 1) / 10);
            delays.add(delay);

            if (tick > 300) {
                assertThat(delay).as("busy, with a short backlog").isBetween(0.1, 4.0);
            }
        }
    }

    @Test
    void the_rate_stays_within_its_bounds() {
        assertThat(AdmissionRate.next(AdmissionRate.MIN, 1e9, TICK)).isEqualTo(AdmissionRate.MIN);
        assertThat(AdmissionRate.next(AdmissionRate.MAX, 0, TICK)).isEqualTo(AdmissionRate.MAX);
    }

    @Test
    void a_long_pause_causes_no_jump() {
        assertThat(AdmissionRate.next(20, 0, Duration.ofSeconds(5))).isLessThan(50);
    }

    @Test
    void a_single_slow_sample_costs_little() {
        assertThat(AdmissionRate.next(500, 1e9, TICK)).isBetween(350.0, 499.0);
    }
}
