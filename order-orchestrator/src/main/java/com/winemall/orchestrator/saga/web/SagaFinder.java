package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Entry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/// Finds an order's saga. A request may arrive before the order's first event (eventual
/// consistency), so the lookup for a new order is retried for up to three seconds.
@Component
class SagaFinder {

    private static final int UUID_V7 = 7;
    private static final Duration NEW_ORDER_AGE_MAX = Duration.ofMinutes(1);
    private static final Duration FIRST_DELAY = Duration.ofMillis(50);
    private static final int ATTEMPTS_MAX = 7;

    private final SagaQueryRepository queries;
    private final Clock clock;

    SagaFinder(SagaQueryRepository queries, Clock clock) {
        this.queries = queries;
        this.clock = clock;
    }

    Optional<Entry> find(OrderId id) {
        var found = queries.find(id);
        long delay = FIRST_DELAY.toNanos();
        for (int attempt = 1; found.isEmpty() && isNew(id) && attempt < ATTEMPTS_MAX; attempt++) {
            LockSupport.parkNanos(delay);
            delay *= 2;
            found = queries.find(id);
        }
        return found;
    }

    /// A UUIDv7 starts with its timestamp in milliseconds.
    private boolean isNew(OrderId id) {
        var value = id.value();
        return value.version() == UUID_V7
                && Instant.ofEpochMilli(value.getMostSignificantBits() >>> 16)
                        .isAfter(clock.instant().minus(NEW_ORDER_AGE_MAX));
    }
}
