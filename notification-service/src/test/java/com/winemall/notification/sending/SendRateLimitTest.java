package com.winemall.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SendRateLimitTest {

    private final SendRateLimit pace = new SendRateLimit(200, Duration.ofMillis(250));

    @Test
    void all_slots_ahead_are_free_at_first() {
        assertThat(pace.slots(Duration.ZERO)).isEqualTo(50);
    }

    @Test
    void assigned_slots_are_not_assigned_again() {
        assertThat(pace.slots(Duration.ofMillis(100))).isEqualTo(30);
        assertThat(pace.slots(Duration.ofMillis(250))).isZero();
    }

    @Test
    void slots_follow_each_other_at_even_intervals() {
        assertThat(pace.length(1)).isEqualTo(Duration.ofMillis(5));
        assertThat(pace.length(50)).isEqualTo(Duration.ofMillis(250));
    }

    @Test
    void a_rate_below_one_in_the_time_ahead_still_has_a_slot() {
        var slow = new SendRateLimit(1, Duration.ofMillis(250));

        assertThat(slow.slots(Duration.ZERO)).isEqualTo(1);
        assertThat(slow.slots(Duration.ofMillis(875))).isZero();
    }
}
