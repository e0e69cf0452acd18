package com.winemall.starter.messaging.deadletter;

import com.winemall.starter.messaging.DeadRecord;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A record that a consumer of this service could not handle.
///
/// @param actions the operator actions, oldest first
public record DeadLetter(UUID id, DeadRecord record, Status status, List<Action> actions) {

    public enum Status {
        WAITING,
        REDRIVEN,
        DISCARDED
    }

    public enum Kind {
        REDRIVE,
        DISCARD
    }

    /// An operator action on a dead letter.
    ///
    /// @param kind the action type
    /// @param by the operator who performed the action
    /// @param at when the action was performed
    /// @param reason why the operator discarded the message
    /// @param error why the redrive failed
    public record Action(
            Kind kind, String by, Instant at, @Nullable String reason, @Nullable String error) {

        static Action redriven(String by, Instant at) {
            return new Action(Kind.REDRIVE, by, at, null, null);
        }

        static Action failedRedrive(String by, Instant at, String error) {
            return new Action(Kind.REDRIVE, by, at, null, error);
        }

        static Action discarded(String by, Instant at, String reason) {
            return new Action(Kind.DISCARD, by, at, reason, null);
        }
    }

    /// The result of an operator's request.
    sealed interface Outcome {

        /// The dead letter after the request; also when the same request was made before.
        record Done(DeadLetter letter) implements Outcome {}

        /// The dead letter was already redriven when it was to be discarded, or the reverse.
        record Conflict(Status status) implements Outcome {}

        record Unknown() implements Outcome {}
    }
}
