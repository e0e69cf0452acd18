package com.winemall.orchestrator.saga.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.Titled;
import com.winemall.contracts.Topic;
import com.winemall.contracts.order.OrderEvent.OrderReduced;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.SagaQueries;
import com.winemall.orchestrator.saga.SagaState;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// @param since when the saga began to wait
/// @param log absent in lists
record SagaView(
        OrderId orderId,
        CustomerId customerId,
        SagaState state,
        long version,
        int definitionVersion,
        List<LineView> lines,
        @JsonIgnoreProperties("since") @Nullable Pending pendingCommand,
        Instant since,
        @Nullable Instant dueAt,
        @Nullable String stuckReason,
        @Nullable CancelReason reason,
        @Nullable CouponProblem couponProblem,
        @Nullable List<ShortageView> shortages,
        boolean paused,
        Instant createdAt,
        Instant updatedAt,
        @Nullable List<LogView> log) {

    static SagaView of(
            SagaQueries.Entry entry,
            @Nullable OrderReduced reduced,
            @Nullable String stuckReason,
            @Nullable List<LogEntry> log) {
        var saga = entry.saga();
        var pending = saga.pending();
        var cancellation = saga.cancellation();
        return new SagaView(
                saga.orderId(),
                saga.order().customerId(),
                saga.state(),
                saga.version(),
                saga.definitionVersion(),
                LineView.of(saga).stream().map(line -> line.after(reduced)).toList(),
                pending,
                pending == null ? entry.updatedAt() : pending.since(),
                saga.dueAt(),
                stuckReason,
                saga.cancelReason(),
                cancellation == null ? null : cancellation.couponProblem(),
                cancellation == null
                        ? null
                        : cancellation.shortages().stream().map(ShortageView::of).toList(),
                saga.paused(),
                entry.createdAt(),
                entry.updatedAt(),
                log == null ? null : log.stream().map(LogView::of).toList());
    }

    /// @param title absent until stock is reserved
    /// @param left how much of the quantity remains; absent unless bottles of the order were
    ///   cancelled or refunded
    @Schema(name = "SagaLine")
    record LineView(
            ProductId productId,
            int quantity,
            @JsonIgnore @Nullable LocalizedText title,
            @Nullable Integer left)
            implements Titled {

        private LineView after(@Nullable OrderReduced reduced) {
            return reduced == null
                    ? this
                    : reduced.left().stream()
                            .filter(it -> it.productId().equals(productId))
                            .findFirst()
                            .map(it -> new LineView(productId, quantity, title, it.quantity()))
                            .orElse(this);
        }

        static List<LineView> of(Saga saga) {
            var reservation = saga.reservation();
            return reservation == null
                    ? saga.order().lines().stream()
                            .map(line ->
                                    new LineView(line.productId(), line.quantity(), null, null))
                            .toList()
                    : reservation.lines().stream()
                            .map(line ->
                                    new LineView(
                                            line.productId(), line.quantity(), line.title(), null))
                            .toList();
        }
    }

    @Schema(name = "Shortage")
    record ShortageView(
            ProductId productId,
            @JsonIgnore @Nullable LocalizedText title,
            int requested,
            int available)
            implements Titled {

        static ShortageView of(Shortage shortage) {
            return new ShortageView(
                    shortage.productId(),
                    shortage.title(),
                    shortage.requested(),
                    shortage.available());
        }
    }

    /// @param messageType the class of the entry's message
    record LogView(@JsonUnwrapped LogEntry entry, @Nullable String messageType) {

        static LogView of(LogEntry entry) {
            var message = entry.message();
            return new LogView(entry, message == null ? null : Topic.nameOf(message.getClass()));
        }
    }
}
