package com.winemall.gateway.crowd;

import com.winemall.gateway.server.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.springframework.stereotype.Component;

/// Counts the page loads in flight, from the document to the WebSocket. Unlike a latency, this
/// count rises at once, and includes the queues in front of the gateway. An address counts once.
@Component
class PageLoadTracker {

    /// Some pages never connect, or connect to another gateway.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SequencedMap<String, Long> deadlines = new LinkedHashMap<>();
    private long nowMillis;

    synchronized void start(Client client) {
        deadlines.putLast(client.network(), nowMillis + TIMEOUT.toMillis());
    }

    synchronized void finish(Client client) {
        deadlines.remove(client.network());
    }

    synchronized void advance(Duration elapsed) {
        nowMillis += elapsed.toMillis();
        while (!deadlines.isEmpty() && deadlines.firstEntry().getValue() <= nowMillis) {
            deadlines.pollFirstEntry();
        }
    }

    synchronized int inFlight() {
        return deadlines.size();
    }
}
