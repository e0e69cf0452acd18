package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// A saga step: a command to a participant, and its compensating command.
///
/// @param name the step name, which is persisted with running sagas
/// @param condition whether the step applies to an order
/// @param state the saga state while the command is pending
/// @param compensatingState the saga state while the compensation is pending
/// @param compensation the compensating command, which must succeed whether or not the step was
///   executed
public record Step(
        String name,
        Predicate<Saga> condition,
        Kind kind,
        Participant participant,
        SagaState state,
        SagaState compensatingState,
        BiFunction<Saga, CommandId, Message> command,
        BiFunction<Saga, CommandId, Message> compensation)
        implements Stage {

    /// Starts building a step, which is unconditional by default.
    static Named named(String name, Kind kind, Participant participant) {
        return new Named(name, kind, participant, _ -> true);
    }

    public Message message(Saga saga, Direction direction) {
        var id = commandId(saga.orderId(), direction);
        return switch (direction) {
            case FORWARD -> command.apply(saga, id);
            case COMPENSATE -> compensation.apply(saga, id);
        };
    }

    /// Returns a deterministic command ID, which is stable across retries.
    CommandId commandId(OrderId order, Direction direction) {
        return direction.commandId(order, name);
    }

    SagaState state(Direction direction) {
        return switch (direction) {
            case FORWARD -> state;
            case COMPENSATE -> compensatingState;
        };
    }

    public enum Kind {
        /// A read-only check. It may be rejected, and needs no compensation.
        CHECK,
        /// A compensatable transaction. It may be rejected, and is compensated if a later step
        /// fails.
        COMPENSATABLE,
        /// The pivot transaction: the last step that may be rejected.
        PIVOT,
        /// A retriable transaction. It can be delayed, but never rejected.
        RETRIABLE
    }

    /// The builder stage that takes the command.
    record Named(String name, Kind kind, Participant participant, Predicate<Saga> condition) {

        Named when(Predicate<Saga> onlyIf) {
            return new Named(name, kind, participant, onlyIf);
        }

        Sending sends(BiFunction<Saga, CommandId, Message> command, SagaState whilePending) {
            return new Sending(this, command, whilePending);
        }
    }

    /// The builder stage that takes the compensation.
    record Sending(Named step, BiFunction<Saga, CommandId, Message> command, SagaState state) {

        Step compensatedBy(
                BiFunction<Saga, CommandId, Message> compensation, SagaState whilePending) {
            return new Step(
                    step.name(),
                    step.condition(),
                    step.kind(),
                    step.participant(),
                    state,
                    whilePending,
                    command,
                    compensation);
        }
    }
}
