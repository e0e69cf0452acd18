package com.winemall.notification.webhook;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The delivery of one event to one webhook endpoint.
///
/// @param id the delivery ID, sent in the `webhook-id` header
/// @param type the event type
/// @param body the request body, exactly as signed and sent
/// @param status the delivery status
/// @param createdAt the creation time
/// @param attempts the number of attempts since the delivery was created or last resent
/// @param attemptedAt the time of the last attempt
/// @param lastResult the result of the last attempt
/// @param httpStatus the HTTP status of the last attempt, if the endpoint responded
record WebhookDelivery(
        UUID id,
        String type,
        String body,
        Status status,
        Instant createdAt,
        int attempts,
        @Nullable Instant attemptedAt,
        Attempt.@Nullable Result lastResult,
        @Nullable Integer httpStatus) {

    enum Status {
        PENDING,
        DELIVERED,
        FAILED
    }
}
