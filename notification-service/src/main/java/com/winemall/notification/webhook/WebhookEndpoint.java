package com.winemall.notification.webhook;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A webhook endpoint.
///
/// @param id the endpoint ID
/// @param name the display name
/// @param url the URL that receives events
/// @param topics the subscribed topics
/// @param active whether the endpoint is enabled
/// @param suspended whether a data loss has suspended the endpoint. Its events wait until an
///   administrator confirms it
/// @param pending the number of events awaiting delivery
/// @param lastResult the result of the last delivery attempt
/// @param pausedUntil the end of the current backoff after failed attempts, if any
/// @param previousSecretUntil when the previous signing secret expires; present only during a
///   rotation
/// @param failingSince the time of the first of the current consecutive failures
/// @param needsAttention whether the endpoint is suspended, has been failing for two hours, or was
///   disabled by a 410 response
record WebhookEndpoint(
        UUID id,
        String name,
        String url,
        List<WebhookTopic> topics,
        boolean active,
        boolean suspended,
        long pending,
        Attempt.@Nullable Result lastResult,
        @Nullable Instant pausedUntil,
        @Nullable Instant previousSecretUntil,
        @Nullable Instant failingSince,
        boolean needsAttention) {}
