package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Read access to sagas and their logs, for customers, operators and metrics.
public interface SagaQueryRepository {

    Optional<Entry> find(OrderId orderId);

    List<LogEntry> log(OrderId orderId);

    /// Searches unarchived sagas, newest first.
    ///
    /// @param after the pagination cursor (exclusive); null for the first page
    List<Entry> search(Search search, Instant now, @Nullable OrderId after, long offset, int size);

    /// @param limit the number at which counting stops, or `Long.MAX_VALUE` for the exact total
    long count(Search search, Instant now, long limit);

    /// Counts the sagas that have not ended.
    List<Group> openSagas(Instant now);

    /// Counts the sagas that ended, by minute. Minutes in which none ended are left out.
    List<Minute> ended(Instant since);

    /// The outcomes of the sagas that ended in one minute.
    ///
    /// @param at the start of the minute
    /// @param paid the number of paid orders
    /// @param notPaidInTime the number of orders whose payment deadline expired
    /// @param outOfStock the number of orders cancelled for lack of stock
    /// @param cancelled the number of orders cancelled for any other reason
    record Minute(Instant at, long paid, long notPaidInTime, long outOfStock, long cancelled) {}

    /// @param oldest when the oldest saga was started
    /// @param undecided how many have not yet published an outcome
    record Group(
            SagaState state,
            boolean paused,
            long sagas,
            Instant oldest,
            long stuck,
            long undecided) {}

    record Entry(Saga saga, Instant createdAt, Instant updatedAt) {}

    /// @param text the search text: an order ID or its last eight characters, a customer or product
    ///   ID, a promo code, or part of a wine name or cancellation note
    record Search(
            @Nullable SagaState state,
            @Nullable SagaPhase phase,
            @Nullable Boolean stuck,
            @Nullable CancelReason reason,
            @Nullable String text) {

        public Search {
            text = text == null || text.isBlank() ? null : text.strip().toLowerCase(Locale.ROOT);
        }

        public boolean isAll() {
            return state == null
                    && phase == null
                    && stuck == null
                    && reason == null
                    && text == null;
        }
    }

    /// Returns the latest adjustment of each order that had one. Adjustments are stored only in the
    /// log, not in the saga.
    Map<OrderId, OrderAdjusted> adjustments(List<OrderId> orders);
}
