package com.winemall.starter.messaging;

/// Thrown for a record that cannot be deserialised as a message of its topic (a poison message).
/// Not retryable.
public class MalformedMessage extends RuntimeException {

    private static final long serialVersionUID = 1;

    MalformedMessage(String reason) {
        super(reason);
    }

    MalformedMessage(String reason, Throwable cause) {
        super(reason, cause);
    }
}
