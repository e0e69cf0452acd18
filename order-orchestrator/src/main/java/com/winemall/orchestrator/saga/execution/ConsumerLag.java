package com.winemall.orchestrator.saga.execution;

import com.winemall.orchestrator.saga.Participant;
import java.util.Optional;

/// Reports the Kafka consumer lag of a saga participant.
public interface ConsumerLag {

    /// Returns within a few seconds, even if Kafka is unavailable.
    ///
    /// @return a description of the backlog for operators; empty if the participant's consumer is
    ///   running and has read all commands
    Optional<String> of(Participant participant, String topic);
}
