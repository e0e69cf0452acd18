package com.winemall.starter.messaging;

import com.winemall.contracts.Message;
import com.winemall.contracts.topic.Topic;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// A message to send.
///
/// @param topic the topic name
/// @param id the message ID (`ce_id`), which stays the same on a resend
/// @param traceparent the W3C trace context
@RecordBuilder
public record Outgoing(String topic, String id, Message message, @Nullable String traceparent)
        implements OutgoingBuilder.With {

    public static <M extends Message> Outgoing to(Topic<M> topic, String id, M message) {
        return new Outgoing(topic.name(), id, message, null);
    }

    /// Continues the trace of the message that caused this one.
    public Outgoing causedBy(Received<?> cause) {
        return withTraceparent(cause.traceparent());
    }
}
