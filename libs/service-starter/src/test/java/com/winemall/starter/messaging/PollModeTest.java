package com.winemall.starter.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PollModeTest {

    @Test
    void a_background_consumer_pauses_longer_after_larger_polls_up_to_a_second() {
        assertThat(pausesInMillis(PollMode.BACKGROUND)).containsExactly(200L, 500L, 1_000L);
    }

    @Test
    void the_pause_of_other_consumers_does_not_depend_on_the_poll() {
        assertThat(pausesInMillis(PollMode.IMMEDIATE)).containsOnly(0L);
        assertThat(pausesInMillis(PollMode.BATCHED)).containsOnly(200L);
    }

    private static List<Long> pausesInMillis(PollMode mode) {
        return Stream.of(1, 5, 500).map(records -> mode.pauseAfter(records).toMillis()).toList();
    }
}
