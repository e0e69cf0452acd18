package com.winemall.test;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.TaskUtils;

/// Runs the tasks of a service at their usual intervals, and also when an interval has passed on
/// the [TestClock]. As in a shipped service, a task never runs twice at the same time.
final class TestScheduler extends ThreadPoolTaskScheduler {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final TestClock clock;
    private final Map<RepeatingTask, ScheduledFuture<?>> tasks = new ConcurrentHashMap<>();

    TestScheduler(TestClock clock) {
        this.clock = clock;
        clock.drive(this);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        var repeating = new RepeatingTask(task, delay);
        return track(repeating, super.scheduleWithFixedDelay(repeating, delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        var repeating = new RepeatingTask(task, delay);
        return track(repeating, super.scheduleWithFixedDelay(repeating, start, delay));
    }

    @Override
    public void shutdown() {
        clock.release(this);
        super.shutdown();
    }

    /// Runs the tasks whose interval is not longer than the time that has passed, or has ended with
    /// it. A task that fails is logged, as it is at its usual runs.
    void runDueTasks(Duration passed) {
        if (!isRunning()) {
            return;
        }
        tasks.values().removeIf(ScheduledFuture::isCancelled);
        var existing = Set.copyOf(tasks.keySet());
        runAll(existing.stream().filter(repeating -> repeating.isDueAfter(passed)));
        // These runs have scheduled the polling jobs that have become due.
        runAll(tasks.keySet().stream().filter(repeating -> !existing.contains(repeating)));
    }

    private void runAll(Stream<RepeatingTask> due) {
        var runs =
                due.map(repeating -> TaskUtils.decorateTaskWithErrorHandler(repeating, null, true))
                        .map(this::submitCompletable)
                        .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(runs).orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private ScheduledFuture<?> track(RepeatingTask repeating, ScheduledFuture<?> runs) {
        tasks.put(repeating, runs);
        return runs;
    }

    private final class RepeatingTask implements Runnable {

        private final Runnable task;
        private final Duration interval;
        private volatile Instant startedAt = clock.instant();

        RepeatingTask(Runnable task, Duration interval) {
            this.task = task;
            this.interval = interval;
        }

        /// The first condition does not depend on whether a usual run has just begun, so the test
        /// can rely on one whole run after the advance.
        boolean isDueAfter(Duration passed) {
            return passed.compareTo(interval) >= 0
                    || !clock.instant().isBefore(startedAt.plus(interval));
        }

        @Override
        public synchronized void run() {
            startedAt = clock.instant();
            task.run();
        }
    }
}
