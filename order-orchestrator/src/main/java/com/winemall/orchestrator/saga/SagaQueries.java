package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Read access to sagas and their logs, for customers, operators and metrics.
public interface SagaQueries {

    Optional<Entry> find(OrderId orderId);

    List<LogEntry> log(OrderId orderId);

    /// Newest first, without archived sagas.
    ///
    /// @param after the list starts behind this order; null for the newest
    List<Entry> search(Search search, Instant now, @Nullable OrderId after, long offset, int size);

    long count(Search search, Instant now);

    /// Counts the sagas that have not ended.
    List<Group> openSagas(Instant now);

    /// Counts the sagas that ended, by minute. Minutes in which none ended are left out.
    List<Minute> ended(Instant since);

    /// @param at the start of the minute
    /// @param notPaidInTime orders that ended because their payment deadline passed
    /// @param cancelled orders that ended for a reason other than the deadline or missing stock
    record Minute(Instant at, long paid, long notPaidInTime, long outOfStock, long cancelled) {}

    /// @param oldest when the oldest saga was started
    record Group(SagaState state, boolean paused, long sagas, Instant oldest, long stuck) {}

    record Entry(Saga saga, Instant createdAt, Instant updatedAt) {}

    /// @param text the id of an order or its last eight characters, the id of a customer or a
    ///   product, a coupon code, or a part of a wine's name or of a cancellation's note
    record Search(
            @Nullable SagaState state,
            @Nullable Boolean stuck,
            @Nullable CancelReason reason,
            @Nullable String text) {

        public Search {
            text = text == null || text.isBlank() ? null : text.strip().toLowerCase(Locale.ROOT);
        }

        public boolean isAll() {
            return state == null && stuck == null && reason == null && text == null;
        }
    }

    /// Returns the latest reduction of each order that had one. Reductions are stored only in the
    /// log, not in the saga.
    Map<OrderId, OrderReduced> reductions(List<OrderId> orders);
}
