package com.winemall.starter.messaging;

import com.winemall.contracts.Message;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A message that was received.
///
/// @param id the message ID (`ce_id`), the same in every delivery
/// @param time the time the message was first sent (`ce_time`)
/// @param traceparent the W3C trace context
public record Received<M extends Message>(
        String id, M message, Instant time, @Nullable String traceparent) {}
