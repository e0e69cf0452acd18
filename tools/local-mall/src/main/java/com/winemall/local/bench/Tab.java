package com.winemall.local.bench;

import com.winemall.local.bench.PageRequests.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One tab of a browser, which does what the code in `frontend/…/common` does for every page: it
/// retries requests, keeps a connection open, and polls while there is none. Times are in
/// milliseconds since 1970.
final class Tab implements AutoCloseable {

    private static final long RETRY_MAX = 10_000;
    static final long WAITING_ROOM_TIMEOUT = 300_000;
    private static final long POLL_INTERVAL = 5_000;
    private static final Map<String, String> POLL = Map.of("Priority", "u=7");

    /// The benchmark abandons a request that has failed so often.
    private static final int ATTEMPTS_MAX = 12;

    private final Network network;
    private final PageRequests requests;
    private final Results results;
    private final Consumer<String> recorder;

    private List<String> subscriptions = List.of();
    private @Nullable PageSocket socket;
    private int retries;
    private long connectAt = Long.MAX_VALUE;
    private long pollAt = Long.MAX_VALUE;

    /// @param recorder a listener for each request and frame sent
    Tab(Network network, Results results, Consumer<String> recorder) {
        this.network = network;
        this.requests = new PageRequests(network, recorder);
        this.results = results;
        this.recorder = recorder;
    }

    static long now() {
        return System.currentTimeMillis();
    }

    static long between(long least, long most) {
        return ThreadLocalRandom.current().nextLong(least, most + 1);
    }

    void setCookie(String name, String value) {
        requests.setCookie(name, value);
    }

    Response get(String path) {
        return call("GET", path, null, Map.of(), ATTEMPTS_MAX);
    }

    /// Retries the request while the shop is busy or away, and obeys `Retry-After`.
    ///
    /// @throws IllegalStateException if the customer would see an error
    Response call(
            String method,
            String path,
            @Nullable String body,
            Map<String, String> headers,
            int attempts) {
        for (int attempt = 1; ; attempt++) {
            var response = followRefresh(path, send(method, path, body, headers));
            // A payment that the provider has reported first is no error for the page.
            if (response.status() / 100 == 2
                    || (response.status() == 409 && response.text().contains("NOT_PAYABLE"))) {
                return response;
            }
            var failure =
                    method
                            + " "
                            + path.replaceAll("[0-9a-f-]{36}|\\?.*", "…")
                            + " returned "
                            + response.status();
            // The page leaves it to the customer to retry a payment that has reached the provider.
            boolean isShown =
                    path.endsWith("/payment") && response.text().contains("PAYMENT_UNAVAILABLE");
            if (!response.isTemporary() || isShown || attempt == attempts) {
                throw new IllegalStateException(failure);
            }
            results.recordRetry(failure);
            long wait =
                    method.equals("GET")
                            ? response.retryAfter() * 1000L + Math.min(RETRY_MAX, 500L << attempt)
                            : 1000L * Math.max(attempt, response.retryAfter());
            idleUntil(now() + wait);
        }
    }

    /// Reloads a document for as long as it has the header `Refresh`, as the waiting room's does.
    private Response followRefresh(String path, Response first) {
        long deadline = now() + WAITING_ROOM_TIMEOUT;
        var response = first;
        while (response.refresh() > 0) {
            if (now() > deadline) {
                throw new IllegalStateException("not admitted from the waiting room");
            }
            results.recordRetry("waiting page refreshed");
            idleUntil(now() + response.refresh() * 1000L);
            response = send("GET", path, null, Map.of());
        }
        return response;
    }

    Response send(String method, String path, @Nullable String body, Map<String, String> headers) {
        return requests.send(method, path, body, headers);
    }

    /// Opens the page's connection, and again whenever it is lost.
    void connect(List<String> paths) {
        subscriptions = paths;
        connectAt = Long.MAX_VALUE;
        recorder.accept("GET " + PageSocket.PATH);
        try {
            socket = PageSocket.open(network, requests.cookies(PageSocket.PATH));
            retries = 0;
            pollAt = Long.MAX_VALUE;
        } catch (IOException e) {
            onDisconnect("connection refused: " + e.getMessage());
        }
        sendFrame(
                paths.stream()
                        .map(path -> '"' + path + '"')
                        .collect(Collectors.joining(",", "{\"type\":\"watch\",\"paths\":[", "]}")));
    }

    boolean isConnected() {
        return socket != null;
    }

    /// Has no effect without a connection.
    void sendFrame(String frame) {
        try {
            if (socket != null) {
                recorder.accept(frame);
                socket.send(frame);
            }
        } catch (IOException _) {
            onDisconnect("connection lost");
        }
    }

    void idleUntil(long time) {
        while (now() < time) {
            await(time, _ -> false);
        }
    }

    /// Waits for a frame.
    ///
    /// @return null if the time is over, or the connection was lost
    @Nullable String await(long until, Predicate<String> filter) {
        while (now() < until) {
            long next =
                    Math.min(Math.min(until, requests.nextCheckAt()), Math.min(connectAt, pollAt));
            if (socket == null) {
                LockSupport.parkUntil(next);
            } else {
                try {
                    var frame = socket.receive(next);
                    if (frame != null && filter.test(frame)) {
                        return frame;
                    }
                } catch (IOException _) {
                    onDisconnect("connection lost");
                    return null;
                }
            }
            runDueTasks();
        }
        return null;
    }

    private void runDueTasks() {
        if (now() >= requests.nextCheckAt()) {
            requests.closeIfEnded();
        }
        if (now() >= connectAt) {
            connect(subscriptions);
        }
        if (now() >= pollAt) {
            int retryAfter = poll(subscriptions.getFirst()).retryAfter();
            pollAt =
                    now()
                            + retryAfter * 1000L
                            + between(POLL_INTERVAL * 3 / 4, POLL_INTERVAL * 5 / 4);
        }
    }

    Response poll(String path) {
        return send("GET", path, null, POLL);
    }

    private void onDisconnect(String reason) {
        results.recordRetry(reason);
        long polling = pollAt;
        disconnect();
        long wait = Math.min(RETRY_MAX, 2000L << Math.min(retries++, 3));
        connectAt = now() + between(wait / 4, wait);
        if (!subscriptions.isEmpty()) {
            pollAt =
                    Math.min(
                            polling, now() + between(POLL_INTERVAL * 3 / 4, POLL_INTERVAL * 5 / 4));
        }
    }

    /// Closes the page's connection.
    void disconnect() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
        connectAt = Long.MAX_VALUE;
        pollAt = Long.MAX_VALUE;
    }

    @Override
    public void close() {
        disconnect();
        requests.close();
    }
}
