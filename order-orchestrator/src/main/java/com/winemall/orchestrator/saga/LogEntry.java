package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A row of `saga_log`.
///
/// @param state of the saga afterwards
/// @param attempt of the command, from 1
/// @param note written by an operator
/// @param actor the operator
/// @param message the reply or event that was received
public record LogEntry(
        Kind kind,
        SagaState state,
        @Nullable String step,
        @Nullable Direction direction,
        @Nullable CommandId commandId,
        @Nullable Integer attempt,
        @Nullable CancelReason reason,
        @Nullable String note,
        @Nullable String actor,
        @Nullable Message message,
        Instant at) {

    private static final String REPUBLISHED = "restate-lost-event";

    /// An entry about a message that changes nothing in the saga.
    static LogEntry of(
            Kind kind,
            Saga saga,
            @Nullable String step,
            @Nullable CommandId command,
            Message message,
            Instant now) {
        return new LogEntry(
                kind, saga.state(), step, null, command, null, null, null, null, message, now);
    }

    /// An entry about an event that was lost, and that a repair has added.
    ///
    /// @param at when the event happened, which is before the entries that were added meanwhile
    static LogEntry republished(Saga saga, Message event, Instant at) {
        return of(Kind.ORDER, saga, REPUBLISHED, null, event, at);
    }

    public boolean wasRepublished() {
        return REPUBLISHED.equals(step);
    }

    public enum Kind {
        PLACED,
        COMMAND,
        RESENT,
        REPLY,
        STALE_REPLY,
        /// The order was cancelled, because the customer would have had too little time to pay.
        OVERDUE,
        OPERATOR,
        /// An event of order-service.
        ORDER,
        OUTCOME
    }
}
