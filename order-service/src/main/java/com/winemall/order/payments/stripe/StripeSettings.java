package com.winemall.order.payments.stripe;

import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The settings for Stripe. If Stripe is the provider, the service does not start without the
/// settings that have no default.
@ConfigurationProperties("winemall.payments.stripe")
record StripeSettings(
        @DefaultValue("https://api.stripe.com") String url,
        @Nullable Secret secretKey,
        @Nullable Secret webhookSecret,
        @Nullable String publishableKey) {}
