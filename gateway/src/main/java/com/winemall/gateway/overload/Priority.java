package com.winemall.gateway.overload;

import java.time.Duration;

/// The kinds of work, in the order in which an overloaded gateway sheds them. Work of a priority is
/// shed as soon as one of its limits is exceeded.
public enum Priority {
    /// Keeping open pages up to date: pushed updates, polls, and the connections of visitors who
    /// are not logged in. The merchant's pictures have this priority, too.
    WATCHING(Duration.ofMillis(100), 50, 200),
    /// Catalogue requests of clients that the [WaitingRoom] has not admitted.
    BROWSING(Duration.ofSeconds(1), 5_000, 1_000),
    /// Entries, orders, payments and everything else. These are never shed; the queue of entries
    /// and the services have limits of their own.
    BUYING(Duration.ofNanos(Long.MAX_VALUE), Integer.MAX_VALUE, Integer.MAX_VALUE);

    /// The maximum event loop lag.
    final Duration lagMax;

    /// The maximum number of entries awaiting a response.
    final int entriesMax;

    /// The maximum number of in-flight read requests.
    final int requestsMax;

    Priority(Duration lagMax, int entriesMax, int requestsMax) {
        this.lagMax = lagMax;
        this.entriesMax = entriesMax;
        this.requestsMax = requestsMax;
    }
}
