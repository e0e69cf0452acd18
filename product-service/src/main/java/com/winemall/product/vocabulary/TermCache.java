package com.winemall.product.vocabulary;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Caches the [TermLists] in memory. A change that was made through another instance takes effect
/// here within a second.
///
/// Both methods may query the database, so do not call them while a row is being mapped.
@Component
public class TermCache {

    private static final Duration TTL = Duration.ofSeconds(1);

    private final OwnTermRepository ownTerms;
    private final Clock clock;
    private volatile Snapshot snapshot = new Snapshot(TermLists.BUILT_IN, Instant.EPOCH);

    TermCache(OwnTermRepository ownTerms, Clock clock) {
        this.ownTerms = ownTerms;
        this.clock = clock;
    }

    public TermLists get() {
        var last = snapshot;
        return Duration.between(last.readAt(), clock.instant()).abs().compareTo(TTL) < 0
                ? last.lists()
                : reload();
    }

    /// Returns the lists as they are stored now.
    public TermLists reload() {
        var last = snapshot.lists();
        var stored = ownTerms.all();
        var lists = stored.equals(last.ownTerms()) ? last : new TermLists(stored);
        snapshot = new Snapshot(lists, clock.instant());
        return lists;
    }

    private record Snapshot(TermLists lists, Instant readAt) {}
}
