package com.winemall.starter.messaging;

import com.winemall.starter.Outage;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.springframework.core.NestedExceptionUtils;

/// The broker did not acknowledge every message. Some may have been written anyway.
public class MessagesNotSentException extends RuntimeException implements Outage.Classified {

    private static final long serialVersionUID = 1;

    public MessagesNotSentException(int count, Throwable cause) {
        super("Kafka did not acknowledge all of " + count + " messages", cause);
    }

    /// Returns false if the broker rejected a message permanently.
    @Override
    public boolean isOutage() {
        return !isPermanent(this);
    }

    /// An authentication or authorisation failure is not caused by the message, so it counts as an
    /// outage.
    static boolean isPermanent(Throwable failure) {
        return switch (NestedExceptionUtils.getMostSpecificCause(failure)) {
            case RetriableException _, AuthenticationException _, AuthorizationException _ -> false;
            case ApiException _ -> true;
            default -> false;
        };
    }
}
