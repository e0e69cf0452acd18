package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.Internal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Dirty tracking and versioning for one order in one transaction. Every change goes through it,
/// and the version is incremented once for all changes stored together. Only a change after an
/// event gets another version, because consumers deduplicate events by version. Not thread-safe.
@Internal
public final class OrderRevision {

    private static final int LOST_VERSIONS_MAX = 1_000;

    private final OrderState state;
    private @Nullable Instant now;
    private boolean isChanged;
    private boolean hasChangedDetails;
    private boolean needsNotification;
    private boolean hasUnpublishedVersion;

    OrderRevision(OrderState state) {
        this.state = state;
    }

    /// Called by the batch that locked or placed the order.
    public void begin(Instant time) {
        now = time;
    }

    Instant now() {
        if (now == null) {
            throw new IllegalStateException(
                    "an order can only change in the batch that has locked it");
        }
        return now;
    }

    /// Returns the state for a [Change#VISIBLE] change.
    OrderState edit() {
        return edit(Change.VISIBLE);
    }

    OrderState edit(Change change) {
        hasChangedDetails = true;
        return editProgress(change);
    }

    /// Like [#edit(Change)], for the few fields that the steps of a payment change. Use it only for
    /// those in `OrderRowMapper.PROGRESSED`, because the others may not be stored
    /// (`OrderRowMapperTest`).
    OrderState editProgress(Change change) {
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
        needsNotification |= change != Change.TRANSIENT;
        return state;
    }

    /// Records a customer-visible change in a related row, such as a refund.
    public void touch() {
        edit();
    }

    /// Records that an event carries the current version.
    public void published() {
        hasUnpublishedVersion = false;
    }

    /// Advances the version past any that a lost transaction may have published.
    public void skipLostVersions() {
        edit().version += LOST_VERSIONS_MAX;
    }

    public boolean isChanged() {
        return isChanged;
    }

    /// Returns whether the order has changed in any other way than by [#editProgress].
    boolean hasChangedDetails() {
        return hasChangedDetails;
    }

    /// Returns whether waiting requests and connected clients have to be notified.
    public boolean needsNotification() {
        return needsNotification;
    }

    enum Change {
        /// Updates the version and the timestamp, and notifies listeners.
        VISIBLE,
        /// Skips the notification, because another change follows within moments.
        TRANSIENT,
        /// Keeps the timestamp, because the audit skips recently changed orders.
        BY_AUDIT,
        /// The order is only stored, because no client and no other service waits for the change.
        INTERNAL
    }
}
