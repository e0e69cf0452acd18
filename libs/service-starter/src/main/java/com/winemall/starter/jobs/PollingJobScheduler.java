package com.winemall.starter.jobs;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.task.TaskRejectedException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.support.TransactionOperations;

/// Runs each [PollingJob] while the job's condition holds. One statement checks the conditions of
/// all jobs of the service, so a job without work costs no transaction and wakes no thread.
///
/// Jobs poll instead of waiting for a notification. Every writer would have to send one, including
/// an older version and an operator's SQL, and a lost one would leave an order half done.
final class PollingJobScheduler implements SchedulingConfigurer {

    private static final Logger log = LoggerFactory.getLogger(PollingJobScheduler.class);

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(250);

    /// The service is idle when this many checks in a row have had the same result.
    static final int CHECKS_UNTIL_IDLE = 150;

    /// The check locks many tables, and so could deadlock with a migration. It times out before
    /// PostgreSQL looks for deadlocks, which might abort the migration instead.
    private static final String LOCK_TIMEOUT = "select set_config('lock_timeout', '200ms', true);";

    private final ObjectProvider<PollingJob> jobs;
    private final TaskScheduler scheduler;
    private final NamedParameterJdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final MeterRegistry meters;
    private final Clock clock;

    private final List<ScheduledJob> scheduledJobs = new ArrayList<>();
    private @Nullable ScheduledFuture<?> busyChecks;
    private List<Boolean> lastResult = List.of();
    private long sameResults;
    private boolean isFailing;

    PollingJobScheduler(
            ObjectProvider<PollingJob> jobs,
            TaskScheduler scheduler,
            NamedParameterJdbcOperations jdbc,
            TransactionOperations transaction,
            MeterRegistry meters,
            Clock clock) {
        this.jobs = jobs;
        this.scheduler = scheduler;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        jobs.forEach(job -> scheduledJobs.add(new ScheduledJob(job)));
        registrar.addFixedDelayTask(this::check, IDLE_INTERVAL);
    }

    private synchronized void check() {
        var now = clock.instant();
        var areDue = readConditions(now);
        sameResults = areDue.equals(lastResult) ? sameResults + 1 : 0;
        lastResult = areDue;
        try {
            for (int i = 0; i < scheduledJobs.size(); i++) {
                if (areDue.get(i)) {
                    scheduledJobs.get(i).start();
                } else {
                    scheduledJobs.get(i).stop(now);
                }
            }
            setBusy(sameResults < CHECKS_UNTIL_IDLE);
        } catch (TaskRejectedException e) {
            log.atDebug()
                    .setCause(e)
                    .log("polling job not scheduled: the service is shutting down");
        }
    }

    /// All jobs count as due if the statement fails, so that one invalid condition stops no job.
    private List<Boolean> readConditions(Instant now) {
        try {
            var conditions =
                    scheduledJobs.stream()
                            .map(scheduled -> "(" + scheduled.job.dueCondition() + ") is true")
                            .collect(Collectors.joining(",\n"));
            var areDue =
                    jdbc.execute(
                            LOCK_TIMEOUT + "select array[" + conditions + "]::boolean[]",
                            Map.of("now", utc(now)),
                            PollingJobScheduler::readSecondResult);
            isFailing = false;
            return Objects.requireNonNull(areDue);
        } catch (RuntimeException e) {
            if (!isFailing) {
                log.atLevel(e instanceof BadSqlGrammarException ? Level.ERROR : Level.WARN)
                        .setCause(e)
                        .log("failed to check due conditions; running all polling jobs");
            }
            isFailing = true;
            return Collections.nCopies(scheduledJobs.size(), true);
        }
    }

    private static List<Boolean> readSecondResult(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        try (var row = statement.getResultSet()) {
            row.next();
            return List.of((Boolean[]) row.getArray(1).getArray());
        }
    }

    private void setBusy(boolean isBusy) {
        if (isBusy && busyChecks == null) {
            busyChecks = schedule(this::check, BUSY_INTERVAL, BUSY_INTERVAL);
        } else if (!isBusy && busyChecks != null) {
            busyChecks.cancel(false);
            busyChecks = null;
        }
    }

    private ScheduledFuture<?> schedule(Runnable task, Duration firstDelay, Duration interval) {
        var start = scheduler.getClock().instant().plus(firstDelay);
        return scheduler.scheduleWithFixedDelay(task, start, interval);
    }

    /// The schedule of one job, and its metric `winemall.polling.job.delay`. The metric grows while
    /// runs fail, while a run hangs, and while rows become due faster than they are handled.
    private final class ScheduledJob {

        private final PollingJob job;
        private final ReentrantLock running = new ReentrantLock();
        private volatile long caughtUpMillis = clock.millis();
        private volatile long nextRunNanos = System.nanoTime();
        private @Nullable ScheduledFuture<?> runs;

        ScheduledJob(PollingJob job) {
            this.job = job;
            TimeGauge.builder(
                            "winemall.polling.job.delay",
                            () -> clock.millis() - caughtUpMillis,
                            TimeUnit.MILLISECONDS)
                    .description("time since all rows that were due had been handled")
                    .tag("name", job.jobName())
                    .register(meters);
        }

        /// The first run begins at once, unless the last one has ended less than an interval ago.
        void start() {
            if (runs == null) {
                var delay = Duration.ofNanos(Math.max(0, nextRunNanos - System.nanoTime()));
                runs = schedule(this::run, delay, job.interval());
            }
        }

        /// Does nothing during a run. Otherwise each new schedule would block one more thread
        /// behind a run that hangs.
        void stop(Instant now) {
            if (running.isLocked()) {
                return;
            }
            caughtUpMillis = now.toEpochMilli();
            if (runs != null) {
                runs.cancel(false);
                runs = null;
            }
        }

        private void run() {
            running.lock();
            try {
                handleAllDue();
                caughtUpMillis = clock.millis();
            } catch (RuntimeException e) {
                log.atError()
                        .addKeyValue("job", job.jobName())
                        .setCause(e)
                        .log("polling job failed; retrying at its next interval");
            } finally {
                nextRunNanos = System.nanoTime() + job.interval().toNanos();
                running.unlock();
            }
        }

        private void handleAllDue() {
            var batches =
                    job.isTransactional()
                            ? transaction
                            : TransactionOperations.withoutTransaction();
            int max = job.batchMax();
            int handled;
            do {
                handled = batches.execute(_ -> job.handleDue(max));
            } while (handled >= max);
        }
    }
}
