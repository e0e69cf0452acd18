package com.winemall.order.orders.core;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What one transaction has changed in an order. Every change goes through it, and it is the only
/// place that raises the order's version: once for all changes that are stored together. Only a
/// change that follows an event gets a further version, because consumers tell events apart by it.
@Internal
public final class OrderRevision {

    private static final int LOST_VERSIONS_MAX = 1_000;

    private final OrderState state;
    private @Nullable Instant now;
    private boolean isChanged;
    private boolean isAnnounced;
    private boolean hasUnpublishedVersion;

    OrderRevision(OrderState state) {
        this.state = state;
    }

    /// Is called by the batch that has locked or placed the order.
    void begin(Instant time) {
        now = time;
    }

    public Instant now() {
        if (now == null) {
            throw new IllegalStateException(
                    "an order can only change in the batch that has locked it");
        }
        return now;
    }

    /// Returns the state for a [Change#VISIBLE] change.
    public OrderState edit() {
        return edit(Change.VISIBLE);
    }

    public OrderState edit(Change change) {
        var time = now();
        isChanged = true;
        if (change == Change.INTERNAL) {
            return state;
        }
        if (!hasUnpublishedVersion) {
            state.version++;
            hasUnpublishedVersion = true;
        }
        if (change != Change.BY_AUDIT) {
            state.updatedAt = time;
        }
        isAnnounced |= change != Change.TRANSIENT;
        return state;
    }

    /// Notes a change that the customer sees in a row beside the order, such as a refund.
    public void touch() {
        edit();
    }

    /// Notes that an event has the present version.
    void published() {
        hasUnpublishedVersion = false;
    }

    /// Raises the version above all that a lost transaction may have published.
    public void skipLostVersions() {
        edit().version += LOST_VERSIONS_MAX;
    }

    boolean isChanged() {
        return isChanged;
    }

    /// Returns whether waiting requests and open pages have to be notified.
    boolean isAnnounced() {
        return isAnnounced;
    }

    public enum Change {
        /// The order gets a new version and a new time, and is announced.
        VISIBLE,
        /// The order is not announced, because it changes again within moments.
        TRANSIENT,
        /// The order keeps its time, because the audit skips an order that has just changed.
        BY_AUDIT,
        /// The order is only stored, because no page and no other service waits for the change.
        INTERNAL
    }
}
