package com.winemall.starter.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

class LeasedJobTest {

    private static final int CALLS_MAX = 3;
    private static final Duration LEASE = Duration.ofSeconds(20);

    private final TestClock clock = new TestClock(Instant.EPOCH);
    private final TransactionTemplate transaction = new TransactionTemplate(new NoDatabase());
    private final Calls calls = new Calls();

    @BeforeEach
    void start() {
        calls.start();
    }

    @AfterEach
    void stop() {
        calls.responses.release(100);
        if (calls.isRunning()) {
            calls.stop();
        }
    }

    @Test
    void no_more_rows_are_leased_than_can_be_called_at_once() {
        calls.addDue(5);

        assertThat(handleDue()).isEqualTo(CALLS_MAX);
        assertThat(handleDue()).isZero();

        calls.responses.release(1);
        await().untilAsserted(() -> assertThat(handleDue()).isEqualTo(1));
    }

    @Test
    void a_call_that_fails_is_made_again_when_its_lease_ends() {
        calls.addDue(1);
        calls.fails = true;
        calls.responses.release(1);
        handleDue();
        await().until(() -> calls.finished.size() == 1);
        calls.fails = false;

        clock.advance(LEASE.minusMillis(1));
        assertThat(handleDue()).isZero();
        clock.advance(Duration.ofMillis(1));
        calls.responses.release(1);
        await().untilAsserted(() -> assertThat(handleDue()).isEqualTo(1));

        await().until(() -> calls.finished.size() == 2);
        assertThat(calls.dueAt).isEmpty();
    }

    @Test
    void a_row_whose_lease_ended_while_it_waited_is_left_to_others() {
        transaction.executeWithoutResult(
                _ -> calls.callAfterCommit(IntStream.range(0, CALLS_MAX + 1).boxed().toList()));
        await().until(() -> calls.started.size() == CALLS_MAX);

        clock.advance(LEASE);
        calls.responses.release(100);
        calls.stop();

        assertThat(calls.started).hasSize(CALLS_MAX);
    }

    @Test
    void stopping_waits_for_calls_in_flight() throws Exception {
        calls.addDue(1);
        handleDue();
        await().until(() -> calls.started.size() == 1);
        var stopped = new CountDownLatch(1);

        Thread.ofVirtual()
                .start(() -> {
                    calls.stop();
                    stopped.countDown();
                });
        await().until(() -> !calls.isRunning());
        assertThat(stopped.getCount()).isOne();
        calls.responses.release(1);

        stopped.await();
        assertThat(calls.finished).containsExactly(0);
    }

    private int handleDue() {
        return transaction.execute(_ -> calls.handleDue(calls.batchMax()));
    }

    /// Calls that complete when the test releases them.
    private final class Calls extends LeasedJob<Integer> {

        private final Map<Integer, Instant> dueAt = new HashMap<>();
        private final List<Integer> started = new CopyOnWriteArrayList<>();
        private final List<Integer> finished = new CopyOnWriteArrayList<>();
        private final Semaphore responses = new Semaphore(0);
        private volatile boolean fails;

        Calls() {
            super("calls", CALLS_MAX, LEASE, clock);
        }

        synchronized void addDue(int rows) {
            IntStream.range(0, rows).forEach(row -> dueAt.put(row, clock.instant()));
        }

        @Override
        public String dueCondition() {
            return "true";
        }

        @Override
        protected synchronized List<Integer> lease(Instant now, Instant until, int max) {
            var due =
                    dueAt.keySet().stream()
                            .filter(row -> !now.isBefore(dueAt.get(row)))
                            .limit(max)
                            .toList();
            due.forEach(row -> dueAt.put(row, until));
            return due;
        }

        @Override
        protected void call(Integer row) {
            started.add(row);
            responses.acquireUninterruptibly();
            synchronized (this) {
                if (fails) {
                    finished.add(row);
                    throw new IllegalArgumentException("a test");
                }
                dueAt.remove(row);
                finished.add(row);
            }
        }

        @Override
        protected Object idOf(Integer row) {
            return row;
        }
    }

    private static final class NoDatabase extends AbstractPlatformTransactionManager {

        private static final long serialVersionUID = 1;

        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }
}
