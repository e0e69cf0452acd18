package com.winemall.simulators.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultInjectorTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Duration> sleeper = new ArrayList<>();

    @Test
    void a_request_is_delayed() {
        var faultInjector = behaviour(new BehaviourSettings(SECOND, 0, false, false, 0, false));

        faultInjector.apply();

        assertThat(sleeper).containsExactly(SECOND);
    }

    @ParameterizedTest
    @CsvSource({"true, false, 503", "false, true, 429"})
    void a_rejected_request_is_not_delayed_and_uses_up_no_failure(
            boolean down, boolean throttle, int status) {
        var settings = new BehaviourSettings(SECOND, 1, down, throttle, 2, false);
        var faultInjector = behaviour(settings);

        assertThat(status(faultInjector)).isEqualTo(status);

        assertThat(sleeper).isEmpty();
        assertThat(faultInjector.settings()).isEqualTo(settings);
    }

    @Test
    void the_next_requests_fail_and_later_ones_do_not() {
        var faultInjector = behaviour(new BehaviourSettings(SECOND, 0, false, false, 2, false));

        assertThat(status(faultInjector)).isEqualTo(500);
        assertThat(status(faultInjector)).isEqualTo(500);
        faultInjector.apply();

        assertThat(faultInjector.settings().failNext()).isZero();
        assertThat(sleeper).hasSize(3);
    }

    @Test
    void a_share_of_the_requests_fails() {
        var faultInjector =
                behaviour(new BehaviourSettings(Duration.ZERO, 0.5, false, false, 0, false));
        int failed = 0;

        for (int i = 0; i < 200; i++) {
            failed += status(faultInjector) == 500 ? 1 : 0;
        }

        assertThat(failed).isBetween(50, 150);
    }

    private FaultInjector behaviour(BehaviourSettings settings) {
        return new FaultInjector(settings, sleeper::add);
    }

    /// 200 if the request does not fail.
    private static int status(FaultInjector faultInjector) {
        try {
            faultInjector.apply();
            return 200;
        } catch (SimulatedFailureException e) {
            return e.getStatusCode().value();
        }
    }
}
