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

/// Runs the timers of a service at their usual intervals, and also when an interval has passed on
/// the [TestClock]. As in a shipped service, a timer never runs twice at the same time.
final class TestScheduler extends ThreadPoolTaskScheduler {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final TestClock clock;
    private final Map<Timer, ScheduledFuture<?>> timers = new ConcurrentHashMap<>();

    TestScheduler(TestClock clock) {
        this.clock = clock;
        clock.drive(this);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        var timer = new Timer(task, delay);
        return remembered(timer, super.scheduleWithFixedDelay(timer, delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        var timer = new Timer(task, delay);
        return remembered(timer, super.scheduleWithFixedDelay(timer, start, delay));
    }

    @Override
    public void shutdown() {
        clock.release(this);
        super.shutdown();
    }

    /// Runs the timers whose interval is not longer than the time that has passed, or has ended
    /// with it. A timer that fails is logged, as it is at its usual runs.
    void runDueTimers(Duration passed) {
        if (!isRunning()) {
            return;
        }
        timers.values().removeIf(ScheduledFuture::isCancelled);
        var known = Set.copyOf(timers.keySet());
        runAll(known.stream().filter(timer -> timer.isDueAfter(passed)));
        // These runs have started the timers of the polling jobs that have become due.
        runAll(timers.keySet().stream().filter(timer -> !known.contains(timer)));
    }

    private void runAll(Stream<Timer> due) {
        var runs =
                due.map(timer -> TaskUtils.decorateTaskWithErrorHandler(timer, null, true))
                        .map(this::submitCompletable)
                        .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(runs).orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private ScheduledFuture<?> remembered(Timer timer, ScheduledFuture<?> runs) {
        timers.put(timer, runs);
        return runs;
    }

    private final class Timer implements Runnable {

        private final Runnable task;
        private final Duration interval;
        private volatile Instant startedAt = clock.instant();

        Timer(Runnable task, Duration interval) {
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
