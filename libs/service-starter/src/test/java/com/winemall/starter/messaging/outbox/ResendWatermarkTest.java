package com.winemall.starter.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResendWatermarkTest {

    private static final Instant DUE = Instant.parse("2026-03-05T04:00:00Z");

    private final TestClock clock = new TestClock(DUE);
    private final Partition commands = new Partition();
    private final Partition replies = new Partition();
    private final ResendWatermark watermark =
            new ResendWatermark(List.of(commands, replies), Runnable::run, clock);

    @Test
    void without_consumer_lag_a_lost_message_is_resent_on_time() {
        assertThat(watermark.poll()).isEqualTo(DUE);
    }

    @Test
    void a_resend_waits_for_the_command_and_then_for_its_reply() {
        commands.end++;
        assertThat(watermark.poll()).isBefore(DUE);

        clock.advance(Duration.ofSeconds(20));
        replies.end++;
        commands.committed++;
        assertThat(watermark.poll()).isBefore(DUE);

        replies.committed++;
        assertThat(watermark.poll()).isEqualTo(DUE);
    }

    @Test
    void later_messages_do_not_delay_the_repair_of_a_loss() {
        commands.end = 10;
        watermark.poll();

        commands.end = 1_000;
        commands.committed = 10;

        assertThat(watermark.poll()).isEqualTo(DUE);
    }

    @Test
    void a_consumer_that_hangs_delays_jobs_by_a_minute_at_most() {
        commands.end++;
        watermark.poll();

        clock.advance(Duration.ofMinutes(1));

        assertThat(watermark.poll()).isEqualTo(DUE);
    }

    @Test
    void the_watermark_recovers_from_a_truncated_topic() {
        commands.end = 10;
        watermark.poll();

        commands.end = 0;
        clock.advance(Duration.ofSeconds(61));

        assertThat(watermark.poll()).isEqualTo(clock.instant());
    }

    @Test
    void unknown_lag_is_no_evidence_of_a_loss() {
        replies.isReachable = false;
        assertThat(watermark.poll()).isBefore(DUE);

        replies.isReachable = true;
        assertThat(watermark.poll()).isEqualTo(DUE);
    }

    private static final class Partition implements ResendWatermark.Hop {

        long end;
        long committed;
        boolean isReachable = true;

        @Override
        public ResendWatermark.Backlog backlog() {
            if (!isReachable) {
                throw new IllegalStateException("timed out");
            }
            long noted = end;
            return () -> committed >= noted;
        }
    }
}
