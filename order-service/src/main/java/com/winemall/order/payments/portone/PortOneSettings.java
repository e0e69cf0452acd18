package com.winemall.order.payments.portone;

import com.winemall.starter.secret.Secret;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Access to PortOne. What has no default is in its console, and payments by PortOne do not start
/// without it.
///
/// @param timeLimit for one call; after it the payment's state is unknown
/// @param channelKey of a channel with manual confirmation
/// @param payMethod what its window offers: `CARD`, or `EASY_PAY` for a wallet's own channel
/// @param cashReceipt the kind that the window is told, for companies that demand one; others
///   refuse it
@ConfigurationProperties("winemall.payments.portone")
record PortOneSettings(
        @DefaultValue("https://api.portone.io") String url,
        @DefaultValue("5s") Duration timeLimit,
        @Nullable Secret apiSecret,
        @Nullable Secret webhookSecret,
        @Nullable String storeId,
        @Nullable String channelKey,
        @DefaultValue("CARD") String payMethod,
        @Nullable CashReceipt cashReceipt) {

    enum CashReceipt {
        /// For the customer's phone number (소득공제).
        PERSONAL,
        /// For no person (자진 발급).
        ANONYMOUS
    }
}
