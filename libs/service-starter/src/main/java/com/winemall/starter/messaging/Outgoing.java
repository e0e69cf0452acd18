package com.winemall.starter.messaging;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import org.jspecify.annotations.Nullable;

/// A message to send.
///
/// @param topic the topic name
/// @param id the message ID (`ce_id`), which stays the same on a resend
/// @param traceparent the W3C trace context
public record Outgoing(String topic, String id, Message message, @Nullable String traceparent) {

    public static <M extends Message> Outgoing to(Topic<M> topic, String id, M message) {
        return new Outgoing(topic.name(), id, message, null);
    }

    /// Continues the trace of the message that caused this one.
    public Outgoing causedBy(Received<?> cause) {
        return withTraceparent(cause.traceparent());
    }

    public Outgoing withTraceparent(@Nullable String parent) {
        return new Outgoing(topic, id, message, parent);
    }
}
