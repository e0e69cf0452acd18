package com.winemall.starter.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RushDetectorTest {

    private final RushDetector rush = new RushDetector();

    @Test
    void a_few_people_hold_nothing_back() {
        rush.observe(15, Duration.ofMinutes(1));

        assertThat(rush.isOn()).isFalse();
    }

    @Test
    void a_crowd_begins_a_rush_that_ends_by_itself() {
        rush.observe(16, Duration.ofMinutes(1));
        assertThat(rush.isOn()).isTrue();

        rush.observe(16, Duration.ofMillis(50));
        await().atMost(Duration.ofSeconds(10)).until(() -> !rush.isOn());
    }
}
