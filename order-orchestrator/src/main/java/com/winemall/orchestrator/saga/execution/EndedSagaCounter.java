package com.winemall.orchestrator.saga.execution;

import com.winemall.orchestrator.saga.execution.SagaQueryRepository.Minute;
import com.winemall.starter.database.lock.QueryLock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/// Counts finished sagas per minute over the last hour. Each instance caches its counts and queries
/// only the latest minutes. Thread-safe.
@Component
public class EndedSagaCounter {

    private static final int MINUTES = 60;

    private final SagaQueryRepository queries;
    private final NavigableMap<Instant, Minute> countsByMinute = new TreeMap<>();
    private final QueryLock lock = new QueryLock();

    EndedSagaCounter(SagaQueryRepository queries) {
        this.queries = queries;
    }

    /// Returns the counts, oldest first. The last minute is incomplete.
    public List<Minute> lastHour(Instant now) {
        return lock.call(() -> countUntil(now));
    }

    private List<Minute> countUntil(Instant now) {
        var current = now.truncatedTo(ChronoUnit.MINUTES);
        var first = current.minus(Duration.ofMinutes(MINUTES - 1));
        countsByMinute.headMap(first).clear();
        countsByMinute.tailMap(current, false).clear();
        // The minute before the last counted one is read again, because a transaction may have
        // taken its timestamp in that minute and committed later.
        var from =
                countsByMinute.isEmpty()
                        ? first
                        : countsByMinute.lastKey().minus(Duration.ofMinutes(1));
        var since = from.isBefore(first) ? first : from;
        for (var at = since; !at.isAfter(current); at = at.plus(Duration.ofMinutes(1))) {
            countsByMinute.put(at, new Minute(at, 0, 0, 0, 0));
        }
        queries.ended(since).forEach(minute -> countsByMinute.put(minute.at(), minute));
        return List.copyOf(countsByMinute.values());
    }
}
