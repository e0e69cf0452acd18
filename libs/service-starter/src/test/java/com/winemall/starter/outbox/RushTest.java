package com.winemall.starter.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RushTest {

    private final Rush rush = new Rush();

    @Test
    void a_few_people_hold_nothing_back() {
        rush.observe(15, Duration.ofMinutes(1));

        assertThat(rush.isOn()).isFalse();
        assertThat(rush.beganWithin(Duration.ofHours(1))).isFalse();
    }

    @Test
    void only_the_answers_to_a_crowd_have_a_head_start() {
        rush.observe(16, Duration.ofMinutes(1));

        assertThat(rush.answerFirst(15, rush::hasHeadStart)).isFalse();
        assertThat(rush.answerFirst(16, rush::hasHeadStart)).isTrue();
    }

    @Test
    void the_head_start_ends_soon_after_the_last_batch_even_if_that_one_fails() {
        rush.observe(16, Duration.ofMinutes(1));

        assertThatIllegalStateException()
                .isThrownBy(() ->
                        rush.answerFirst(
                                16,
                                () -> {
                                    throw new IllegalStateException("a test");
                                }));

        await().atMost(Duration.ofSeconds(3)).until(() -> !rush.hasHeadStart());
    }

    @Test
    void a_crowd_begins_a_rush_that_ends_by_itself() {
        rush.observe(16, Duration.ofSeconds(2));

        assertThat(rush.isOn()).isTrue();
        await().atMost(Duration.ofSeconds(10)).until(() -> !rush.isOn());
        assertThat(rush.beganWithin(Duration.ofHours(1))).isTrue();
        assertThat(rush.beganWithin(Duration.ofSeconds(1))).isFalse();
    }
}
