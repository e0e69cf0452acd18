package com.winemall.gateway.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Fans out one resource's state to many clients at a fixed rate. Updates are conflated: a client
/// may skip states, but always gets the latest.
///
/// A change is urgent, and is sent faster, unless it affects only the [#COUNTERS].
final class Broadcast {

    /// With four ticks a second, an urgent change reaches 10,000 clients in five seconds.
    static final int URGENT_FRAMES_PER_TICK = 450;

    /// Any change reaches 200 clients in a second, and 10,000 in 50 seconds.
    static final int FRAMES_PER_TICK = 50;

    /// Matches the server time in a sale response. It always differs, so comparisons ignore it.
    private static final Pattern NOW = Pattern.compile("\"now\":\"[^\"]*\"");

    /// Matches the numbers that change whenever another customer pays, joins a waitlist or enters a
    /// ballot. Zero does not match, because the storefront shows a different text for it.
    private static final Pattern COUNTERS =
            Pattern.compile("\"(unpaid|waiting|entries)\":[1-9]\\d*");

    private static final State NOTHING = new State(new Content("", ""), new byte[0]);

    /// Maps each client to the content that it was sent last.
    private final Map<WebSocketConnection, Content> connections = new ConcurrentHashMap<>();

    private final Round urgent = new Round(URGENT_FRAMES_PER_TICK, Content::withoutCounters);
    private final Round ordinary = new Round(FRAMES_PER_TICK, Content::text);
    private volatile State latest = NOTHING;

    /// Subscribes a client and sends it the current state, even if it already has it.
    ///
    /// @param isImmediate whether to send immediately, instead of in the next tick's scan of all
    ///   clients
    void add(WebSocketConnection connection, boolean isImmediate) {
        var sent = isImmediate ? latest : NOTHING;
        if (!sent.equals(NOTHING)) {
            connection.send(sent.frame());
        }
        connections.put(connection, sent.content());
        // A round with a newer state may have begun without this client.
        requestRoundsFor(sent.content());
    }

    void remove(WebSocketConnection connection) {
        connections.remove(connection);
    }

    Set<WebSocketConnection> connections() {
        return Collections.unmodifiableSet(connections.keySet());
    }

    /// Makes this frame the latest state. Only one thread at a time may call this.
    void publish(String frame) {
        var before = latest.content();
        var text = NOW.matcher(frame).replaceAll("");
        // All clients share one instance of an unchanged content, whenever they have connected.
        var content =
                text.equals(before.text())
                        ? before
                        : new Content(text, COUNTERS.matcher(text).replaceAll(""));
        latest = new State(content, frame.getBytes(UTF_8));
        requestRoundsFor(before);
    }

    private void requestRoundsFor(Content sent) {
        urgent.requestIfOutdated(sent);
        ordinary.requestIfOutdated(sent);
    }

    /// Sends the frames of one tick.
    ///
    /// @param allowsUrgentRate whether urgent changes may use the faster rate
    synchronized void tick(boolean allowsUrgentRate) {
        if (allowsUrgentRate) {
            urgent.advance();
        }
        ordinary.advance();
    }

    /// Whether all clients have been sent the latest state.
    synchronized boolean isDelivered() {
        return !ordinary.isRequested.get() && !ordinary.remaining.hasNext();
    }

    /// Removes all clients. This and [#tick] are synchronized, so that no state follows the frame.
    synchronized void endWith(String frame) {
        connections.keySet().forEach(connection -> connection.send(frame));
        connections.clear();
    }

    /// @param text a frame without the service's time
    private record Content(String text, String withoutCounters) {}

    @SuppressWarnings("ArrayRecordComponent") // a frame is compared by identity
    private record State(Content content, byte[] frame) {}

    /// Iterates over all clients, and sends the latest state to those whose state differs from it.
    private final class Round {

        private final int framesPerTick;
        private final Function<Content, String> compared;
        private final AtomicBoolean isRequested = new AtomicBoolean();
        private Iterator<WebSocketConnection> remaining = Collections.emptyIterator();

        Round(int framesPerTick, Function<Content, String> compared) {
            this.framesPerTick = framesPerTick;
            this.compared = compared;
        }

        void requestIfOutdated(Content sent) {
            if (differ(sent, latest.content())) {
                isRequested.set(true);
            }
        }

        void advance() {
            if (!remaining.hasNext() && isRequested.getAndSet(false)) {
                remaining = connections.keySet().iterator();
            }
            for (int sent = 0; sent < framesPerTick && remaining.hasNext(); ) {
                var connection = remaining.next();
                var before = connections.get(connection);
                // The state is read last, so it is never older than what the client has.
                var state = latest;
                if (before != null
                        && differ(before, state.content())
                        && connections.replace(connection, before, state.content())) {
                    connection.send(state.frame());
                    sent++;
                }
            }
        }

        private boolean differ(Content one, Content other) {
            return !compared.apply(one).equals(compared.apply(other));
        }
    }
}
