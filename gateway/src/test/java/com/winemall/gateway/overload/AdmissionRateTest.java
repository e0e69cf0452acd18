package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdmissionRateTest {

    private static final Duration TICK = Duration.ofMillis(100);

    @Test
    void a_saturated_shop_admits_its_throughput_once_the_backlog_has_reached_its_target() {
        assertThat(AdmissionRate.whileSaturated(200, 1)).isEqualTo(200);
        assertThat(AdmissionRate.whileSaturated(200, 1.5)).isEqualTo(100);
        assertThat(AdmissionRate.whileSaturated(200, 2)).isZero();
    }

    @Test
    void the_rate_stays_within_its_bounds() {
        assertThat(AdmissionRate.next(AdmissionRate.MIN, -1e9, TICK)).isEqualTo(AdmissionRate.MIN);
        assertThat(AdmissionRate.next(AdmissionRate.MAX, 1e9, TICK)).isEqualTo(AdmissionRate.MAX);
    }

    @Test
    void a_long_pause_causes_no_jump() {
        assertThat(AdmissionRate.next(20, AdmissionRate.MAX, Duration.ofSeconds(5))).isLessThan(50);
    }

    @Test
    void a_single_slow_sample_costs_little() {
        assertThat(AdmissionRate.next(500, 0, TICK)).isBetween(350.0, 499.0);
    }
}
