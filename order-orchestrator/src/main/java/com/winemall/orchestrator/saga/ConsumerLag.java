package com.winemall.orchestrator.saga;

import java.util.Optional;

/// The commands that a participant has not read yet.
public interface ConsumerLag {

    /// Returns within a few seconds, even if Kafka does not answer.
    ///
    /// @return a description of the backlog for operators; empty if the participant's consumer is
    ///   running and has read all commands
    Optional<String> of(Participant participant, String topic);
}
