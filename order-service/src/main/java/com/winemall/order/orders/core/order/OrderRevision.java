package com.winemall.order.orders.core.order;

import com.winemall.order.orders.core.Internal;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Holds and versions the state of one order in one transaction. Every change goes through it, and
/// the version is incremented once for all changes stored together. Only a change after an event
/// gets another version, because consumers deduplicate events by version. Not thread-safe.
@Internal
public final class OrderRevision {

    private static final int LOST_VERSIONS_MAX = 1_000;

    private final OrderState initial;
    private OrderState state;
    private @Nullable Instant now;
    private boolean isChanged;

    private boolean needsNotification;
    private boolean hasUnpublishedVersion;

    OrderRevision(OrderState state) {
        this.initial = state;
        this.state = state;
    }

    /// Returns the state with which the order was loaded or created.
    OrderState initial() {
        return initial;
    }

    OrderState state() {
        return state;
    }

    /// Completes a new order, which has neither a batch nor an event yet.
    void prepare(UnaryOperator<OrderState> edit) {
        state = edit.apply(state);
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

    /// Makes a [Change#VISIBLE] change.
    void edit(UnaryOperator<OrderState> edit) {
        edit(Change.VISIBLE, edit);
    }

    void edit(Change change, UnaryOperator<OrderState> edit) {
        var time = now();
        state = edit.apply(state);
        isChanged = true;
        if (change == Change.INTERNAL) {
            return;
        }
        if (!hasUnpublishedVersion) {
            addVersions(1);
            hasUnpublishedVersion = true;
        }
        if (change != Change.BY_AUDIT) {
            state = state.withProgress(state.progress().withUpdatedAt(time));
        }
        needsNotification |= change != Change.TRANSIENT;
    }

    private void addVersions(int count) {
        var progress = state.progress();
        state = state.withProgress(progress.withVersion(progress.version() + count));
    }

    /// Records a customer-visible change in a related row, such as a refund.
    public void touch() {
        edit(it -> it);
    }

    /// Records that an event carries the current version.
    public void published() {
        hasUnpublishedVersion = false;
    }

    /// Advances the version past any that a lost transaction may have published.
    public void skipLostVersions() {
        touch();
        addVersions(LOST_VERSIONS_MAX);
    }

    public boolean isChanged() {
        return isChanged;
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
