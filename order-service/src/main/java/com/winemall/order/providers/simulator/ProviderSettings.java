package com.winemall.order.providers.simulator;

import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The connection to the simulated provider. Its circuit breaker is configured under
/// `resilience4j`.
///
/// @param webhookSecret the key of the webhooks' signatures: `whsec_` and the key in base64.
///   Without it, all webhooks are rejected.
@ConfigurationProperties("winemall.payments.provider")
record ProviderSettings(
        @DefaultValue("http://127.0.0.1:8091") String url, @Nullable Secret webhookSecret) {}
