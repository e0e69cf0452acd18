package com.winemall.starter.jobs;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.support.TransactionOperations;

/// Runs all [PollingJob]s of a service.
final class PollingJobScheduler implements SchedulingConfigurer {

    private static final Logger log = LoggerFactory.getLogger(PollingJobScheduler.class);

    /// A job is idle when this many runs in a row have found no due rows.
    private static final int EMPTY_RUNS_UNTIL_IDLE = 120;

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    private final ObjectProvider<PollingJob> jobs;
    private final TransactionOperations transaction;
    private final MeterRegistry meters;
    private final Clock clock;

    PollingJobScheduler(
            ObjectProvider<PollingJob> jobs,
            TransactionOperations transaction,
            MeterRegistry meters,
            Clock clock) {
        this.jobs = jobs;
        this.transaction = transaction;
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        jobs.forEach(job -> registrar.addFixedDelayTask(task(job), job.interval()));
    }

    /// Creates the task of a job, and its metric `winemall.timer.delay`. The metric grows while
    /// runs fail, while a run hangs, and while rows become due faster than they are handled.
    Runnable task(PollingJob job) {
        var finishedAt = new AtomicLong(clock.millis());
        TimeGauge.builder(
                        "winemall.timer.delay",
                        () -> clock.millis() - finishedAt.get(),
                        TimeUnit.MILLISECONDS)
                .description("time since all rows that were due had been handled")
                .tag("timer", job.jobName())
                .register(meters);
        var emptyRuns = new AtomicLong();
        long runsPerIdleInterval = Math.max(1, IDLE_INTERVAL.dividedBy(job.interval()));
        return () -> {
            long run = emptyRuns.incrementAndGet();
            boolean isIdle = run > EMPTY_RUNS_UNTIL_IDLE;
            boolean hasRested =
                    run % runsPerIdleInterval == 0
                            || clock.millis() - finishedAt.get() >= IDLE_INTERVAL.toMillis();
            if (isIdle && !hasRested) {
                return;
            }
            try {
                if (handleAllDue(job)) {
                    emptyRuns.set(0);
                }
                finishedAt.set(clock.millis());
            } catch (RuntimeException e) {
                log.atError()
                        .addKeyValue("timer", job.jobName())
                        .setCause(e)
                        .log("timer failed; retrying at its next interval");
            }
        };
    }

    /// @return whether any row was due
    private boolean handleAllDue(PollingJob job) {
        int max = job.batchMax();
        boolean wasAnyDue = false;
        int handled;
        do {
            handled = transaction.execute(_ -> job.handleDue(max));
            wasAnyDue |= handled > 0;
        } while (handled >= max);
        return wasAnyDue;
    }
}
