package com.winemall.notification.webhook;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An endpoint as administrators see it.
///
/// @param pending the events that it has yet to get
/// @param pausedUntil present while the shop waits after failed calls
/// @param previousSecretUntil present while two secrets sign
/// @param failingSince the first of the calls that have failed in a row
/// @param needsAttention whether it has failed for two hours, or its answer 410 has turned it off
record WebhookEndpoint(
        UUID id,
        String name,
        String url,
        List<WebhookTopic> topics,
        boolean active,
        long pending,
        Attempt.@Nullable Result lastResult,
        @Nullable Instant pausedUntil,
        @Nullable Instant previousSecretUntil,
        @Nullable Instant failingSince,
        boolean needsAttention) {}
