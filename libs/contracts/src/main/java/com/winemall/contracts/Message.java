package com.winemall.contracts;

import com.fasterxml.jackson.annotation.JsonInclude;

/// A Kafka message payload. `docs/reference/asyncapi.yaml` lists the message types by class name,
/// so renaming a class is a breaking change.
@JsonInclude(JsonInclude.Include.NON_NULL)
public interface Message {

    /// The Kafka partition key. Messages with the same key keep their order.
    String key();
}
