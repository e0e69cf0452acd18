package com.winemall.gateway.websocket;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Writes requests to one [OrderFeedClient] connection, in order and one per line. During a spike
/// they are batched, because each message costs order-service one query. Thread-safe.
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class FeedRequestWriter {

    /// Batching starts above this many requests per [#WINDOW].
    static final int BATCHING_THRESHOLD = 50;

    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final Duration LINGER = Duration.ofMillis(200);

    /// With one more request, a message is still within the 64 kB that order-service reads.
    private static final int FULL_LENGTH = 48 * 1024;

    private final Channel channel;
    private final StringBuilder lines = new StringBuilder();
    private long windowNanos = System.nanoTime();
    private int requestsInWindow;
    private boolean wasBusy;

    FeedRequestWriter(Channel channel) {
        this.channel = channel;
    }

    /// @param request the request, as single-line JSON
    synchronized void add(String request) {
        boolean isFirst = lines.isEmpty();
        lines.append(request).append('\n');
        count();
        boolean isBusy = wasBusy || requestsInWindow > BATCHING_THRESHOLD;
        if (!isBusy || lines.length() >= FULL_LENGTH) {
            flush();
        } else if (isFirst) {
            channel.eventLoop().schedule(this::flush, LINGER.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void count() {
        long windows = (System.nanoTime() - windowNanos) / WINDOW.toNanos();
        if (windows > 0) {
            wasBusy = windows == 1 && requestsInWindow > BATCHING_THRESHOLD;
            windowNanos = System.nanoTime();
            requestsInWindow = 0;
        }
        requestsInWindow++;
    }

    /// The write is always queued as a task. A direct write on the event loop would overtake the
    /// writes that other threads have queued.
    synchronized void flush() {
        if (!lines.isEmpty()) {
            var text = lines.toString();
            lines.setLength(0);
            channel.eventLoop().execute(() -> channel.writeAndFlush(new TextWebSocketFrame(text)));
        }
    }
}
