package com.winemall.orchestrator.saga;

/// A saga participant: a service that executes commands.
///
/// @param consumer the name of its Kafka listener
public record Participant(String service, String consumer) {

    /// The listener's consumer group.
    public String group() {
        return service + "." + consumer;
    }

    @Override
    public String toString() {
        return service;
    }
}
