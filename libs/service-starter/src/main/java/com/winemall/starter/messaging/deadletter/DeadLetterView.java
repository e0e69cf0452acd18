package com.winemall.starter.messaging.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.starter.messaging.deadletter.DeadLetter.Action;
import com.winemall.starter.messaging.deadletter.DeadLetter.Status;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A dead letter as JSON.
///
/// @param service the service whose consumer failed
/// @param payload the first characters of the record's value
/// @param error of the last attempt
/// @param at when the record became a dead letter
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
