package com.winemall.order.sales.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DataIntegrityViolationException;

class EntryHistoryWriterTest {

    private static final SaleId RELEASE = new SaleId(new UUID(0, 1));
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    private final RuntimeException outage = new DataAccessResourceFailureException("down");
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    private final List<EntryResult> stored = new CopyOnWriteArrayList<>();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final EntryHistoryWriter writer = new EntryHistoryWriter(new FailingHistory(), meters);

    @BeforeEach
    void start() {
        writer.start();
    }

    @AfterEach
    void stop() {
        writer.stop();
    }

    @Test
    void a_result_is_retried_through_an_outage_and_a_lock_timeout() {
        failures.addAll(List.of(outage, new CannotAcquireLockException("timeout")));

        var result = rejectACustomer();

        await().untilAsserted(() -> assertThat(stored).containsExactly(result));
        assertThat(dropped()).isZero();
    }

    @Test
    void a_result_that_the_database_rejects_is_dropped_and_blocks_no_later_one() {
        failures.add(new DataIntegrityViolationException("constraint"));
        rejectACustomer();
        await().until(() -> dropped() == 1);

        var later = rejectACustomer();

        await().untilAsserted(() -> assertThat(stored).containsExactly(later));
    }

    @Test
    void a_shutdown_stores_the_queued_results() {
        var result = rejectACustomer();

        writer.stop();

        assertThat(stored).containsExactly(result);
    }

    @Test
    void a_shutdown_ends_the_retries_and_counts_the_result_as_dropped() {
        failures.addAll(Collections.nCopies(100, outage));
        rejectACustomer();
        await().until(() -> failures.size() < 100);

        writer.stop();

        assertThat(stored).isEmpty();
        assertThat(dropped()).isEqualTo(1);
    }

    private EntryResult rejectACustomer() {
        var customer = new CustomerId(UUID.randomUUID());
        writer.add(RELEASE, customer, EntryOutcome.SOLD_OUT, NOON);
        return EntryResult.withoutOrder(RELEASE, customer, "SOLD_OUT", NOON);
    }

    private double dropped() {
        return meters.get("winemall.entry.history.dropped").counter().count();
    }

    private final class FailingHistory extends EntryHistoryRepository {

        FailingHistory() {
            super(null, null, null);
        }

        @Override
        void add(List<EntryResult> results) {
            var failure = failures.poll();
            if (failure != null) {
                throw failure;
            }
            stored.addAll(results);
        }
    }
}
