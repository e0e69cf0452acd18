package com.winemall.simulators.payments;

import java.net.URI;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// @param pagesAt where browsers reach the payment page
/// @param notificationsTo where approved payments are reported
/// @param notificationsSecret the webhook signing secret: `whsec_` and a Base64 key
/// @param notifyAfter the browser usually comes back earlier
@ConfigurationProperties
record CheckoutSettings(
        URI pagesAt, URI notificationsTo, String notificationsSecret, Duration notifyAfter) {}
