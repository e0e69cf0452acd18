package com.winemall.notification.webhook;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The operator's settings for webhooks.
///
/// @param privateNetworks the private CIDR ranges, such as `10.1.0.0/16`, that are exempt from SSRF
///   protection
/// @param followRedirects whether the statuses 307 and 308 are followed
@ConfigurationProperties("winemall.webhooks")
record WebhookSettings(
        @DefaultValue List<String> privateNetworks,
        @DefaultValue("false") boolean followRedirects) {}
