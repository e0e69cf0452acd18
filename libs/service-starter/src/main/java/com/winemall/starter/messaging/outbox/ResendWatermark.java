package com.winemall.starter.messaging.outbox;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A low watermark that distinguishes a slow reply from a lost one (ADR 18). No message that was
/// sent before the watermark is still in flight, and neither is its reply. A resend timer therefore
/// compares its due times with the watermark instead of the clock.
///
/// A pass follows the route of a message: it records the backlog of the first hop, waits until that
/// is drained, and goes on to the next hop. After the last hop, the start of the pass becomes the
/// watermark. This is sound because a consumer commits an offset only after it has sent its
/// replies.
///
/// This class is thread-safe.
public final class ResendWatermark {

    private static final Logger log = LoggerFactory.getLogger(ResendWatermark.class);

    /// The watermark is never further behind the clock, so that a consumer that hangs cannot
    /// suppress step deadlines and alerts.
    public static final Duration LAG_MAX = Duration.ofMinutes(1);

    private final List<Hop> route;
    private final Executor background;
    private final Clock clock;
    private final AtomicBoolean isAdvancing = new AtomicBoolean();
    private volatile Instant watermark = Instant.MIN;

    /// Guarded by [#isAdvancing].
    private @Nullable Pass pass;

    ResendWatermark(List<Hop> route, Executor background, Clock clock) {
        this.route = List.copyOf(route);
        this.background = background;
        this.clock = clock;
    }

    /// Returns the watermark without blocking, and advances it in the background. Call it
    /// repeatedly while something is overdue; Kafka is not queried at other times.
    public Instant poll() {
        if (isAdvancing.compareAndSet(false, true)) {
            background.execute(this::advance);
        }
        var floor = clock.instant().minus(LAG_MAX);
        return watermark.isAfter(floor) ? watermark : floor;
    }

    private void advance() {
        try {
            var now = clock.instant();
            // A truncated topic may never reach the offsets that an old pass waits for.
            if (pass == null || pass.start.isBefore(now.minus(LAG_MAX))) {
                pass = new Pass(now);
            }
            if (pass.reachesEnd()) {
                watermark = pass.start;
                pass = null;
            }
        } catch (RuntimeException e) {
            // A resend would need the same broker and database, whose outages are logged elsewhere.
            log.atDebug().setCause(e).log("consumer lag unknown; resends are deferred");
        } finally {
            isAdvancing.set(false);
        }
    }

    private final class Pass {

        private final Instant start;
        private int hop;
        private @Nullable Backlog backlog;

        Pass(Instant start) {
            this.start = start;
        }

        boolean reachesEnd() {
            for (; hop < route.size(); hop++) {
                if (backlog == null) {
                    backlog = route.get(hop).backlog();
                }
                if (!backlog.isDrained()) {
                    return false;
                }
                backlog = null;
            }
            return true;
        }
    }

    /// A queue on the route: the outbox, or a topic with its consumer group.
    interface Hop {
        /// Returns the messages that are queued now. Later ones are not part of it.
        Backlog backlog();
    }

    interface Backlog {
        boolean isDrained();
    }
}
