package com.winemall.gateway.overload;

import com.winemall.gateway.client.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.springframework.stereotype.Component;

/// Counts the page loads in flight, from the document to the WebSocket. Unlike a latency, this
/// count rises at once, and includes the queues in front of the gateway. An address counts once.
@Component
public class PageLoadTracker {

    /// Some pages never connect, or connect to another gateway.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The backlog's target is the page loads that take this long at the current throughput. It
    /// covers the round trips of a page load, and the linger of a token refresh.
    private static final double TARGET_SECONDS = 1.5;

    /// The throughput assumed before any is measured, per second. It acts as a slow start.
    private static final double THROUGHPUT_MIN = 25;

    /// The time constant of the throughput's moving average.
    private static final double AVERAGING_SECONDS = 1;

    private final SequencedMap<String, PageLoad> loads = new LinkedHashMap<>();
    private long nowMillis;
    private double throughput;

    synchronized void start(Client client) {
        loads.putLast(client.network(), new PageLoad(nowMillis + TIMEOUT.toMillis(), false));
    }

    /// Lets the client's page load end with its token refresh, and not with a WebSocket.
    synchronized void endWithRefresh(Client client) {
        loads.computeIfPresent(client.network(), (_, load) -> new PageLoad(load.deadline(), true));
    }

    public synchronized void refreshed(Client client) {
        var load = loads.get(client.network());
        if (load != null && load.endsWithRefresh()) {
            finish(client);
        }
    }

    public synchronized void finish(Client client) {
        if (loads.remove(client.network()) != null) {
            throughput += 1 / AVERAGING_SECONDS;
        }
    }

    synchronized void advance(Duration elapsed) {
        nowMillis += elapsed.toMillis();
        throughput *= Math.exp(-elapsed.toMillis() / 1000.0 / AVERAGING_SECONDS);
        while (!loads.isEmpty() && loads.firstEntry().getValue().deadline() <= nowMillis) {
            loads.pollFirstEntry();
        }
    }

    /// Returns the page loads that finish per second.
    synchronized double throughput() {
        return Math.max(THROUGHPUT_MIN, throughput);
    }

    /// Returns the expected duration of a page load (Little's law), as a multiple of its target. A
    /// fixed limit on the count would be too high for one slow core, and too low for many.
    synchronized double backlog() {
        return loads.size() / throughput() / TARGET_SECONDS;
    }

    private record PageLoad(long deadline, boolean endsWithRefresh) {}
}
