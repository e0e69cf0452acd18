package com.winemall.order.providers.portone;

import com.winemall.starter.secret.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The settings for PortOne. Its console shows the secrets, the store's id and the channel's key.
/// If PortOne is the provider, the service does not start without them.
///
/// @param channelKey the key of a channel configured for manual confirmation
/// @param payMethod what its window offers: `CARD`, or `EASY_PAY` for a wallet's own channel
/// @param cashReceipt the kind of cash receipt that is passed to the window. Some payment companies
///   require it, and others reject it.
@ConfigurationProperties("winemall.payments.portone")
record PortOneSettings(
        @DefaultValue("https://api.portone.io") String url,
        @Nullable Secret apiSecret,
        @Nullable Secret webhookSecret,
        @Nullable String storeId,
        @Nullable String channelKey,
        @DefaultValue("CARD") String payMethod,
        @Nullable CashReceipt cashReceipt) {

    enum CashReceipt {
        /// The receipt is issued for the customer's phone number (소득공제).
        PERSONAL,
        /// The receipt is issued without naming a person (자진 발급).
        ANONYMOUS
    }
}
