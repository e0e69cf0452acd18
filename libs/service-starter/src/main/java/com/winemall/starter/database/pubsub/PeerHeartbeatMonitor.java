package com.winemall.starter.database.pubsub;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// Uses peer heartbeats to detect that notifications may have been lost. An instance that falls
/// silent may have died between a commit and its notification.
final class PeerHeartbeatMonitor implements ChannelListener {

    static final String CHANNEL = "heartbeat";
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /// An instance that was only slow causes one needless [ChannelListener#resync].
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private final String self;
    private final LongSupplier nanoTime;
    private final Map<String, Long> lastSeenNanos = new HashMap<>();
    private boolean hasLoss;
    private long reportedNanos;
    private long aloneSinceNanos;

    PeerHeartbeatMonitor(String self, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.reportedNanos = nanoTime.getAsLong() - SILENCE_MAX.toNanos();
        this.aloneSinceNanos = nanoTime.getAsLong();
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String payload) {
        var words = payload.split(" ", 2);
        switch (Beat.valueOf(words[0])) {
            case ALIVE -> lastSeenNanos.put(words[1], nanoTime.getAsLong());
            case STOPPED -> lastSeenNanos.remove(words[1]);
            case DROPPED -> hasLoss = true;
        }
        lastSeenNanos.remove(self);
        if (!words[1].equals(self)) {
            aloneSinceNanos = nanoTime.getAsLong();
        }
    }

    /// Heartbeats may have been missed.
    @Override
    public void resync() {
        aloneSinceNanos = nanoTime.getAsLong();
    }

    /// Returns whether no other instance has sent a heartbeat for some seconds.
    boolean isAlone() {
        return nanoTime.getAsLong() - aloneSinceNanos > SILENCE_MAX.toNanos();
    }

    /// Returns true once for all losses so far, and not again for some seconds. Reading the state
    /// delays the heartbeats of a busy instance, so one alarm could otherwise cause the next.
    boolean takeLoss() {
        long now = nanoTime.getAsLong();
        hasLoss |=
                lastSeenNanos.values().removeIf(lastSeen -> now - lastSeen > SILENCE_MAX.toNanos());
        if (!hasLoss || now - reportedNanos < SILENCE_MAX.toNanos()) {
            return false;
        }
        reportedNanos = now;
        hasLoss = false;
        return true;
    }

    enum Beat {
        ALIVE,
        /// The instance has sent all its notifications, and ends.
        STOPPED,
        /// The instance could not send some notifications.
        DROPPED;

        String of(String instance) {
            return name() + " " + instance;
        }
    }
}
