package com.winemall.order.payments.stripe;

import com.winemall.starter.secret.Secret;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The settings for Stripe. If Stripe is the provider, the service does not start without the
/// settings that have no default.
///
/// @param timeLimit for one call; after it the payment's state is unknown
@ConfigurationProperties("winemall.payments.stripe")
record StripeSettings(
        @DefaultValue("https://api.stripe.com") String url,
        @DefaultValue("5s") Duration timeLimit,
        @Nullable Secret secretKey,
        @Nullable Secret webhookSecret,
        @Nullable String publishableKey) {}
