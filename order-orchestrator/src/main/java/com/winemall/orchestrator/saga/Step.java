package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// A command to a participant, and the command that compensates it.
///
/// @param name stored with running sagas
/// @param condition whether an order has the step
/// @param state of the saga while the command is pending
/// @param compensatingState of the saga while the compensation is pending
/// @param compensation must succeed whether the command was carried out or not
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

    /// Begins a step that every order has.
    static Named named(String name, Kind kind, Participant participant) {
        return new Named(name, kind, participant, _ -> true);
    }

    Message message(Saga saga, Direction direction) {
        var id = commandId(saga.orderId(), direction);
        return switch (direction) {
            case FORWARD -> command.apply(saga, id);
            case COMPENSATE -> compensation.apply(saga, id);
        };
    }

    /// Returns the id of the step's command, which stays the same when the command is sent again.
    CommandId commandId(OrderId order, Direction direction) {
        return new CommandId(order + "/" + name + "/" + direction.name().toLowerCase(Locale.ROOT));
    }

    SagaState state(Direction direction) {
        return switch (direction) {
            case FORWARD -> state;
            case COMPENSATE -> compensatingState;
        };
    }

    public enum Kind {
        /// The step may be refused. It changes nothing, so it is not compensated.
        CHECK,
        /// The step may be refused, and is compensated when a later step fails.
        COMPENSATABLE,
        /// The last step that may be refused.
        PIVOT,
        /// The step cannot be refused, only delayed.
        RETRIABLE
    }

    /// A step without its command.
    record Named(String name, Kind kind, Participant participant, Predicate<Saga> condition) {

        Named when(Predicate<Saga> onlyIf) {
            return new Named(name, kind, participant, onlyIf);
        }

        Sending sends(BiFunction<Saga, CommandId, Message> command, SagaState whilePending) {
            return new Sending(this, command, whilePending);
        }
    }

    /// A step without its compensation.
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
