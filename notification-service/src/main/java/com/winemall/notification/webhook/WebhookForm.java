package com.winemall.notification.webhook;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;

/// A request to create or update a webhook endpoint.
///
/// @param name the display name
/// @param url the URL that receives events
/// @param topics the topics to subscribe to
/// @param active whether the endpoint is enabled; while it is disabled, nothing is sent and no new
///   events are queued
record WebhookForm(
        @NotBlank @Size(max = 60) String name,
        @NotBlank @Size(max = 2000) String url,
        @NotNull @Size(min = 1, max = 7) List<@NotNull WebhookTopic> topics,
        boolean active) {}
