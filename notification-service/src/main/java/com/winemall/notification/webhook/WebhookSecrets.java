package com.winemall.notification.webhook;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import com.winemall.starter.secret.Secret;
import java.util.Base64;
import org.springframework.security.crypto.keygen.KeyGenerators;

/// Creates the secrets of endpoints, and signs with them according to Standard Webhooks.
final class WebhookSecrets {

    /// The base64 of 48 bytes needs no padding, which gets lost when a secret is copied.
    private static final int BYTES = 48;

    private WebhookSecrets() {}

    static Secret create() {
        var key = KeyGenerators.secureRandom(BYTES).generateKey();
        return new Secret(Webhook.SECRET_PREFIX + Base64.getEncoder().encodeToString(key));
    }

    /// @param timestamp the Unix time in seconds
    static String sign(Secret secret, String id, long timestamp, String body) {
        try {
            return new Webhook(secret.value()).sign(id, timestamp, body);
        } catch (EmptyWebhookSecretException | WebhookSigningException e) {
            throw new IllegalStateException("webhook " + id + " cannot be signed", e);
        }
    }
}
