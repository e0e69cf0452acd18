package com.winemall.starter.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RushTest {

    private final Rush rush = new Rush();

    @Test
    void a_few_people_hold_nothing_back() {
        assertThat(rush.answer(15, rush::hasHeadStart)).isFalse();
        assertThat(rush.isOn()).isFalse();
    }

    @Test
    void sagas_wait_while_a_crowd_is_answered_and_mails_wait_longer() {
        assertThat(rush.answer(16, rush::hasHeadStart)).isTrue();

        await().atMost(Duration.ofSeconds(3)).until(() -> !rush.hasHeadStart());
        assertThat(rush.isOn()).isTrue();
    }

    @Test
    void a_crowd_that_never_ends_holds_the_sagas_back_for_a_few_seconds_only() {
        await().atMost(Duration.ofSeconds(10)).until(() -> !rush.answer(16, rush::hasHeadStart));
    }
}
