package com.winemall.orchestrator.saga.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.Titled;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order's saga.
///
/// @param orderId the order ID
/// @param customerId the customer ID
/// @param state the current state
/// @param version the version, which increases as the saga changes
/// @param definitionVersion the version of the saga definition that this saga follows
/// @param lines the order lines
/// @param pendingCommand the command awaiting a reply, if any
/// @param since when the current wait began
/// @param dueAt when the saga's next timeout is due
/// @param stuckReason why the saga is stuck, if it is
/// @param reason the cancellation reason, if any
/// @param promoCodeProblem why the coupon was rejected, if it was
/// @param shortages the lines that could not be reserved
/// @param paused whether an operator has paused the saga
/// @param createdAt the creation time
/// @param updatedAt the time of the last update
/// @param log the saga log; absent in lists
record SagaView(
        OrderId orderId,
        CustomerId customerId,
        SagaState state,
        long version,
        int definitionVersion,
        List<SagaLine> lines,
        @JsonIgnoreProperties("since") @Nullable Pending pendingCommand,
        Instant since,
        @Nullable Instant dueAt,
        @Nullable String stuckReason,
        @Nullable CancelReason reason,
        @Nullable PromoCodeProblem promoCodeProblem,
        @Nullable List<SagaShortage> shortages,
        boolean paused,
        Instant createdAt,
        Instant updatedAt,
        @Nullable List<LogView> log) {

    static SagaView of(
            SagaQueryRepository.Entry entry,
            @Nullable OrderAdjusted adjusted,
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
                SagaLine.of(saga).stream().map(line -> line.after(adjusted)).toList(),
                pending,
                pending == null ? entry.updatedAt() : pending.since(),
                saga.dueAt(),
                stuckReason,
                saga.cancelReason(),
                cancellation == null ? null : cancellation.promoCodeProblem(),
                cancellation == null
                        ? null
                        : cancellation.shortages().stream().map(SagaShortage::of).toList(),
                saga.paused(),
                entry.createdAt(),
                entry.updatedAt(),
                log == null ? null : log.stream().map(LogView::of).toList());
    }

    /// An order line in a saga.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units ordered
    /// @param title the product title; absent until stock is reserved
    /// @param left the remaining quantity; absent unless part of the order was cancelled or
    ///   refunded
    record SagaLine(
            ProductId productId,
            int quantity,
            @JsonIgnore @Nullable LocalizedText title,
            @Nullable Integer left)
            implements Titled {

        private SagaLine after(@Nullable OrderAdjusted adjusted) {
            return adjusted == null
                    ? this
                    : adjusted.remaining().stream()
                            .filter(it -> it.productId().equals(productId))
                            .findFirst()
                            .map(it -> new SagaLine(productId, quantity, title, it.quantity()))
                            .orElse(this);
        }

        static List<SagaLine> of(Saga saga) {
            var reservation = saga.reservation();
            return reservation == null
                    ? saga.order().lines().stream().map(SagaLine::untitled).toList()
                    : reservation.lines().stream()
                            .map(line ->
                                    new SagaLine(
                                            line.productId(), line.quantity(), line.title(), null))
                            .toList();
        }

        private static SagaLine untitled(OrderLine line) {
            return new SagaLine(line.productId(), line.quantity(), null, null);
        }
    }

    /// An order line that could not be reserved.
    ///
    /// @param productId the product ID
    /// @param title the product title; absent if the product does not exist
    /// @param requested the number of units ordered
    /// @param available the number of units available at the time
    record SagaShortage(
            ProductId productId,
            @JsonIgnore @Nullable LocalizedText title,
            int requested,
            int available)
            implements Titled {

        static SagaShortage of(Shortage shortage) {
            return new SagaShortage(
                    shortage.productId(),
                    shortage.title(),
                    shortage.requested(),
                    shortage.available());
        }
    }

    /// A saga log entry.
    ///
    /// @param entry the stored entry
    /// @param messageType the type of the message that was sent or received, if any
    /// @param service the service that the orchestrator exchanged the message with
    record LogView(
            @JsonUnwrapped LogEntry entry, @Nullable String messageType, @Nullable String service) {

        static LogView of(LogEntry entry) {
            return LoggedMessage.of(entry)
                    .map(it -> new LogView(entry, it.name(), it.service()))
                    .orElseGet(() -> new LogView(entry, null, null));
        }
    }
}
