package com.winemall.starter.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrafficSpikeDetectorTest {

    private final TrafficSpikeDetector spikeDetector = new TrafficSpikeDetector();

    @Test
    void a_few_people_hold_nothing_back() {
        spikeDetector.observe(15, Duration.ofMinutes(1));

        assertThat(spikeDetector.isActive()).isFalse();
    }

    @Test
    void high_concurrency_begins_a_spike_that_ends_by_itself() {
        spikeDetector.observe(16, Duration.ofMinutes(1));
        assertThat(spikeDetector.isActive()).isTrue();

        spikeDetector.observe(16, Duration.ofMillis(50));
        await().atMost(Duration.ofSeconds(10)).until(() -> !spikeDetector.isActive());
    }
}
