package com.winemall.starter.messaging.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.messaging.deadletter.DeadLetter.Action;
import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A Kafka message that a consumer failed to process.
///
/// @param id the dead letter ID
/// @param service the service whose consumer failed
/// @param topic the source topic
/// @param consumer the consumer name
/// @param key the record key
/// @param messageId the message ID, if known
/// @param type the message type, if known
/// @param payload the record value, truncated if long
/// @param error the error from the last attempt
/// @param attempts the number of processing attempts
/// @param at when the record was dead-lettered
/// @param status the status; `WAITING` until an operator redrives or discards the message
/// @param actions the operator actions so far
public record DeadLetterView(
        UUID id,
        String service,
        String topic,
        String consumer,
        @Nullable String key,
        @Nullable String messageId,
        @Nullable String type,
        @Nullable String payload,
        String error,
        int attempts,
        Instant at,
        Status status,
        List<Action> actions) {

    private static final int PAYLOAD_LENGTH_MAX = 8_000;

    static DeadLetterView of(DeadLetter letter, String service) {
        var record = letter.record();
        return new DeadLetterView(
                letter.id(),
                service,
                record.topic(),
                record.consumer(),
                record.key(),
                record.headers().get("ce_id"),
                record.headers().get("ce_type"),
                payload(record.value()),
                record.error(),
                record.attempts(),
                record.at(),
                letter.status(),
                letter.actions());
    }

    private static @Nullable String payload(byte @Nullable [] value) {
        if (value == null) {
            return null;
        }
        var text = new String(value, UTF_8);
        return text.substring(0, Math.min(text.length(), PAYLOAD_LENGTH_MAX));
    }
}
