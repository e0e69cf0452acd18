package com.winemall.starter.database.commit;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LingerTest {

    private final Linger linger = new Linger(ofMillis(20), ofMillis(300), 5);

    @Test
    void the_pause_grows_with_the_time_and_the_items_of_the_last_commit_up_to_its_limit() {
        assertThat(linger.pauseAfter(2, ofMillis(2))).isEqualTo(ofMillis(10));
        assertThat(linger.pauseAfter(2, ofMillis(30))).isEqualTo(ofMillis(150));
        assertThat(linger.pauseAfter(5, ofMillis(2))).isEqualTo(ofMillis(40));
        assertThat(linger.pauseAfter(5, ofMillis(3_000))).isEqualTo(ofMillis(300));
    }

    @Test
    void a_slow_commit_of_a_lone_caller_causes_no_pause() {
        assertThat(linger.pauseAfter(1, ofMillis(3_000))).isZero();
    }
}
