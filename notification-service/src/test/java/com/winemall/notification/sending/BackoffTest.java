package com.winemall.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 5);

    @Test
    void delays_double_up_to_the_maximum() {
        assertThat(backoff.after(1, 1)).isEqualTo(Duration.ofSeconds(1));
        assertThat(backoff.after(2, 1)).isEqualTo(Duration.ofSeconds(2));
        assertThat(backoff.after(3, 1)).isEqualTo(Duration.ofSeconds(4));
        assertThat(backoff.after(5, 1)).isEqualTo(Duration.ofSeconds(10));
        assertThat(backoff.after(100_000, 1)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void jitter_shortens_a_delay_by_at_most_half() {
        assertThat(backoff.after(3, 0)).isEqualTo(Duration.ofSeconds(2));
        assertThat(backoff.after(3, 0.5)).isEqualTo(Duration.ofSeconds(3));
    }
}
