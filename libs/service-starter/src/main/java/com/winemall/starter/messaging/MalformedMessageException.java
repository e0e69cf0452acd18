package com.winemall.starter.messaging;

/// Thrown for a record that cannot be deserialised as a message of its topic (a poison message).
/// Not retryable.
public class MalformedMessageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    MalformedMessageException(String reason) {
        super(reason);
    }

    MalformedMessageException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
