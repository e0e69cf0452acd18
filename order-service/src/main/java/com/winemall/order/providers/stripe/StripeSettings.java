package com.winemall.order.providers.stripe;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The settings for Stripe. If Stripe is the provider, the service does not start without the
/// settings that have no default.
///
/// @param endpointRate the requests per second that this instance may send to one endpoint
@ConfigurationProperties("winemall.payments.stripe")
record StripeSettings(
        @DefaultValue("https://api.stripe.com") String url,
        @Nullable Secret secretKey,
        @Nullable Secret webhookSecret,
        @Nullable String publishableKey,
        @DefaultValue("25") int endpointRate) {

    StripeSettings {
        if (endpointRate < 1) {
            throw new InvalidSettingException(
                    "winemall.payments.stripe.endpoint-rate",
                    "is less than 1",
                    "Set it to the requests per second that Stripe allows for one endpoint");
        }
    }
}
