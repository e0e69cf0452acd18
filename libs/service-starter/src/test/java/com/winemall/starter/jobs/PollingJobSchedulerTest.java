package com.winemall.starter.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.transaction.support.TransactionOperations;

class PollingJobSchedulerTest {

    private final TestClock clock = new TestClock(Instant.EPOCH);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void batches_follow_each_other_while_they_are_full() {
        var rows = new Batches(3, 3, 2, 3);

        task(rows).run();

        assertThat(rows.left).containsExactly(3);
    }

    @Test
    void a_run_that_fails_is_followed_by_the_next_and_seen_in_the_delay() {
        var rows = new Batches(-1, -1, 0);
        var task = task(rows);

        clock.advance(Duration.ofSeconds(5));
        task.run();
        clock.advance(Duration.ofSeconds(5));
        task.run();
        assertThat(delaySeconds()).isEqualTo(10);

        task.run();
        assertThat(delaySeconds()).isZero();
    }

    @Test
    void an_idle_timer_skips_three_of_four_runs_until_it_finds_a_row() {
        var rows = new Batches(Collections.nCopies(120, 0).toArray(Integer[]::new));
        rows.left.addAll(List.of(1, 0));
        var task = task(rows);

        IntStream.range(0, 123).forEach(_ -> task.run());
        assertThat(rows.left).containsExactly(1, 0);

        task.run();
        task.run();
        assertThat(rows.left).isEmpty();
    }

    @Test
    void an_idle_timer_skips_no_run_when_a_second_has_passed() {
        var rows = new Batches(Collections.nCopies(120, 0).toArray(Integer[]::new));
        rows.left.add(1);
        var task = task(rows);
        IntStream.range(0, 121).forEach(_ -> task.run());

        clock.advance(Duration.ofSeconds(1));
        task.run();

        assertThat(rows.left).isEmpty();
    }

    private Runnable task(PollingJob rows) {
        var timers = new StaticListableBeanFactory().getBeanProvider(PollingJob.class);
        return new PollingJobScheduler(
                        timers, TransactionOperations.withoutTransaction(), meters, clock)
                .task(rows);
    }

    private double delaySeconds() {
        return meters.get("winemall.timer.delay")
                .tag("timer", "batches")
                .timeGauge()
                .value(TimeUnit.SECONDS);
    }

    /// Handles as many rows as it is told, and fails at a negative number.
    private static final class Batches implements PollingJob {

        private final Queue<Integer> left;

        Batches(Integer... sizes) {
            left = new ArrayDeque<>(List.of(sizes));
        }

        @Override
        public String jobName() {
            return "batches";
        }

        @Override
        public int batchMax() {
            return 3;
        }

        @Override
        public int handleDue(int max) {
            int size = left.remove();
            if (size < 0) {
                throw new IllegalArgumentException("a test");
            }
            return size;
        }
    }
}
