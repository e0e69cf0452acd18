package com.winemall.starter.messaging.deadletter;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/// Reports the number of waiting dead letters of each consumer, for the digest. The caller needs a
/// service key.
@Endpoint(id = "deadletters")
@ConditionalOnAvailableEndpoint(endpoint = DeadLetterCountEndpoint.class)
class DeadLetterCountEndpoint implements DeadLetterCountApi {

    private final DeadLetterRepository deadLetterRepository;

    DeadLetterCountEndpoint(DeadLetterRepository deadLetterRepository) {
        this.deadLetterRepository = deadLetterRepository;
    }

    @Override
    @ReadOperation
    public DeadLetterCounts waiting() {
        return new DeadLetterCounts(deadLetterRepository.waiting());
    }
}
