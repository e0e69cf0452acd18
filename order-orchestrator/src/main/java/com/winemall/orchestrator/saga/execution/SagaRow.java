package com.winemall.orchestrator.saga.execution;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of `saga`. The order is in `saga_order`, because it is written only once.
///
/// @param attempts how often the pending command was sent
record SagaRow(
        OrderId orderId,
        int definitionVersion,
        @Nullable Reservation reservation,
        long orderVersion,
        long version,
        @Nullable Instant dueAt,
        @Nullable Instant endedAt,
        int attempts,
        boolean paused,
        SagaState state,
        @Nullable CancelReason reason,
        Data data,
        Instant createdAt,
        Instant updatedAt) {

    static final SqlTable<SagaRow> TABLE = SqlTable.of("saga", "order_id", SagaRow.class);

    /// The row to insert. An update keeps the stored `created_at` and `ended_at`.
    static SagaRow of(Saga saga, Instant now) {
        var pending = saga.pending();
        var data =
                new Data(
                        saga.startedSteps(),
                        pending,
                        saga.lastRepliedCommand(),
                        saga.discount(),
                        saga.promoCodeMinimum(),
                        saga.paymentDueAt(),
                        saga.cancellation());
        return new SagaRow(
                saga.orderId(),
                saga.definitionVersion(),
                saga.reservation(),
                saga.orderVersion(),
                saga.version(),
                saga.dueAt(),
                saga.isEnded() ? now : null,
                pending == null ? 0 : pending.attempts(),
                saga.paused(),
                saga.state(),
                saga.cancelReason(),
                data,
                now,
                now);
    }

    Saga toSaga(OrderPlaced order) {
        return new Saga(
                definitionVersion,
                order,
                state,
                data.startedSteps(),
                data.pending(),
                dueAt,
                data.lastRepliedCommand(),
                reservation,
                data.discount(),
                data.promoCodeMinimum(),
                data.paymentDueAt(),
                data.cancellation(),
                paused,
                orderVersion,
                version);
    }

    /// The JSON in the column `data`. Some queries name its fields, too.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Data(
            List<String> startedSteps,
            @Nullable Pending pending,
            @Nullable CommandId lastRepliedCommand,
            long discount,
            @Nullable Long promoCodeMinimum,
            @Nullable Instant paymentDueAt,
            @Nullable Cancellation cancellation) {}
}
