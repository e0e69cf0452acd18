package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An entry of a saga's log.
///
/// @param kind the entry type
/// @param state the saga state after this entry
/// @param step the saga step name
/// @param direction whether the step was executed or compensated
/// @param commandId the ID of the related command
/// @param attempt the command's attempt number, starting at 1
/// @param reason the cancellation reason, if any
/// @param note the operator's note
/// @param actor the operator who performed the action
/// @param message the reply or event that was received
/// @param at the time of the entry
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

    private static final String REPUBLISHED = "republish-lost-event";

    /// An entry about the saga as a whole.
    static LogEntry ofSaga(Kind kind, Saga saga, Instant now) {
        return ofStep(kind, saga, null, saga.cancelReason(), null, now);
    }

    static LogEntry ofEvent(Saga saga, @Nullable CancelReason reason, Message event, Instant now) {
        return ofStep(Kind.ORDER, saga, null, reason, event, now);
    }

    static LogEntry ofCommand(Saga saga, Saga.Pending command, Instant now) {
        var kind = command.attempts() == 1 ? Kind.COMMAND : Kind.RESENT;
        return ofStep(kind, saga, command, null, null, now);
    }

    static LogEntry ofReply(Saga saga, Saga.@Nullable Pending command, Message reply, Instant now) {
        return ofStep(Kind.REPLY, saga, command, saga.cancelReason(), reply, now);
    }

    static LogEntry ofOperator(
            Saga saga, @Nullable CancelReason reason, String note, String actor, Instant now) {
        return new LogEntry(
                Kind.OPERATOR,
                saga.state(),
                null,
                null,
                null,
                null,
                reason,
                note,
                actor,
                null,
                now);
    }

    private static LogEntry ofStep(
            Kind kind,
            Saga saga,
            Saga.@Nullable Pending command,
            @Nullable CancelReason reason,
            @Nullable Message message,
            Instant now) {
        return new LogEntry(
                kind,
                saga.state(),
                command == null ? null : command.step(),
                command == null ? null : command.direction(),
                command == null ? null : command.commandId(),
                command == null ? null : command.attempts(),
                reason,
                /* note= */ null,
                /* actor= */ null,
                message,
                now);
    }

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

    /// Creates the entry for a lost event that a repair has republished.
    ///
    /// @param at the original event time, which precedes the entries added since
    public static LogEntry republished(Saga saga, Message event, Instant at) {
        return of(Kind.ORDER, saga, REPUBLISHED, null, event, at);
    }

    /// The entry for the first attempt of a command that this entry has caused.
    public LogEntry followingCommand(OrderId order, String sentStep, Direction sentDirection) {
        var id = sentDirection.commandId(order, sentStep);
        return new LogEntry(
                Kind.COMMAND, state, sentStep, sentDirection, id, 1, null, null, null, null, at);
    }

    /// The entry for an outcome that this entry has caused.
    public LogEntry followingOutcome() {
        return new LogEntry(
                Kind.OUTCOME, state, null, null, null, null, reason, null, null, null, at);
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
        /// An event from order-service.
        ORDER,
        OUTCOME
    }
}
