package com.winemall.notification.webhook;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;

/// What an administrator decides about an endpoint.
///
/// @param active if false, nothing is sent to it, and no new events are stored for it
record WebhookForm(
        @NotBlank @Size(max = 60) String name,
        @NotBlank @Size(max = 2000) String url,
        @NotNull @Size(min = 1, max = 7) List<@NotNull WebhookTopic> topics,
        boolean active) {}
