package com.winemall.starter.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.support.TransactionOperations;

@ServiceTest
class PollingJobSchedulerIT {

    private static final String CHORE_IS_DUE = "(select min(due_at) from chore) <= :now";

    private final TestClock clock = new TestClock(Instant.EPOCH);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
    private final ManualScheduler scheduler = new ManualScheduler();
    private final DataSource database;
    private final JdbcClient jdbc;

    PollingJobSchedulerIT(DataSource database, JdbcClient jdbc) {
        this.database = database;
        this.jdbc = jdbc;
    }

    @BeforeEach
    void setUp() {
        scheduler.initialize();
        jdbc.sql("create table chore (due_at timestamptz)").update();
    }

    @AfterEach
    void tearDown() {
        scheduler.shutdown();
        jdbc.sql("drop table chore").update();
    }

    @Test
    void a_job_runs_only_while_a_row_is_due() {
        var job = new Batches(CHORE_IS_DUE, 1, 2);
        schedule(job);
        tick();
        jdbc.sql("insert into chore values ('1970-01-01 00:01Z')").update();
        tick();
        assertThat(job.left).containsExactly(1, 2);

        clock.advance(Duration.ofMinutes(1));
        tick();
        assertThat(job.left).containsExactly(2);

        jdbc.sql("delete from chore").update();
        clock.advance(Duration.ofMinutes(1));
        tick();
        assertThat(job.left).containsExactly(2);
        assertThat(delaySeconds()).isZero();
    }

    @Test
    void batches_follow_each_other_while_they_are_full() {
        var job = new Batches("true", 3, 3, 2, 3);
        schedule(job);

        tick();

        assertThat(job.left).containsExactly(3);
    }

    @Test
    void a_run_that_fails_is_followed_by_the_next_and_seen_in_the_delay() {
        schedule(new Batches("true", -1, -1, 0));

        clock.advance(Duration.ofSeconds(5));
        tick();
        clock.advance(Duration.ofSeconds(5));
        tick();
        assertThat(delaySeconds()).isEqualTo(10);

        tick();
        assertThat(delaySeconds()).isZero();
    }

    @Test
    void an_idle_service_schedules_no_task_besides_its_check_until_a_row_is_due() {
        schedule(new Batches(CHORE_IS_DUE, 1));
        IntStream.range(0, PollingJobScheduler.CHECKS_UNTIL_IDLE).forEach(_ -> tick());
        assertThat(scheduler.tasks()).isEmpty();

        jdbc.sql("insert into chore values ('epoch')").update();
        tick();

        assertThat(scheduler.tasks()).as("the job and the frequent checks").hasSize(2);
    }

    @Test
    void an_invalid_condition_stops_no_job() {
        var job = new Batches("no_such_column", 1);
        schedule(job);

        tick();

        assertThat(job.left).isEmpty();
    }

    @Test
    void a_check_does_not_wait_for_a_migration() throws SQLException {
        var job = new Batches(CHORE_IS_DUE, 1);
        schedule(job);
        try (var migration = database.getConnection();
                var statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute("alter table chore add column note text");
            long start = System.nanoTime();

            tick();

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isLessThan(Duration.ofSeconds(20));
            assertThat(job.left).isEmpty();
        }
    }

    @Test
    void the_lock_timeout_of_a_check_does_not_stay_on_its_connection() {
        schedule(new Batches("false"));

        tick();

        assertThat(jdbc.sql("show lock_timeout").query(String.class).single()).isEqualTo("0");
    }

    private void schedule(PollingJob job) {
        var beans = new StaticListableBeanFactory(Map.of("job", job));
        new PollingJobScheduler(
                        beans.getBeanProvider(PollingJob.class),
                        scheduler,
                        new NamedParameterJdbcTemplate(database),
                        TransactionOperations.withoutTransaction(),
                        meters,
                        clock)
                .configureTasks(registrar);
    }

    /// Runs the regular check, and then each task that is started.
    private void tick() {
        registrar.getFixedDelayTaskList().forEach(task -> task.getRunnable().run());
        scheduler.tasks().forEach(Runnable::run);
    }

    private double delaySeconds() {
        return meters.get("winemall.polling.job.delay")
                .tag("name", "batches")
                .timeGauge()
                .value(TimeUnit.SECONDS);
    }

    /// Leaves it to the test to run the tasks.
    private static final class ManualScheduler extends ThreadPoolTaskScheduler {

        private final Map<ScheduledFuture<?>, Runnable> started = new LinkedHashMap<>();

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
                Runnable task, Instant start, Duration delay) {
            var runs = schedule(task, start.plus(Duration.ofDays(1)));
            started.put(runs, task);
            return runs;
        }

        List<Runnable> tasks() {
            started.keySet().removeIf(ScheduledFuture::isCancelled);
            return List.copyOf(started.values());
        }
    }

    /// Handles as many rows as it is given, and fails at a negative number.
    private static final class Batches implements PollingJob {

        private final String condition;
        private final Queue<Integer> left;

        Batches(String condition, Integer... sizes) {
            this.condition = condition;
            this.left = new ArrayDeque<>(List.of(sizes));
        }

        @Override
        public String jobName() {
            return "batches";
        }

        @Override
        public String dueCondition() {
            return condition;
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
