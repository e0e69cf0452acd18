package com.winemall.starter.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import com.winemall.settings.installation.InvalidSettingException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// Verifies [Standard Webhooks](https://www.standardwebhooks.com). It compares signatures itself,
/// because `Webhook.verify` of standardwebhooks 1.3.0 has a fixed tolerance and reads the system
/// clock. A replayed request is valid within the tolerance, so its receiver has to deduplicate it.
public final class WebhookSigner {

    private final Webhook signer;
    private final Duration tolerance;
    private final Clock clock;

    /// @param secret the sender's key: `whsec_` and the key in base64
    /// @param tolerance the maximum difference between a signature's timestamp and the local clock
    /// @throws InvalidSettingException if the secret is missing, too short or not base64
    public WebhookSigner(
            SecretSetting setting,
            @Nullable Secret secret,
            Duration tolerance,
            Environment environment,
            Clock clock) {
        this(
                setting.property(),
                new String(setting.require(secret, environment), UTF_8),
                tolerance,
                clock);
    }

    /// Use this constructor for a key that the sender has issued. It does not require a minimum
    /// length.
    ///
    /// @param property the name of the property that holds the key
    public WebhookSigner(String property, String secret, Duration tolerance, Clock clock) {
        try {
            this.signer = new Webhook(secret);
        } catch (IllegalArgumentException | EmptyWebhookSecretException _) {
            throw new InvalidSettingException(
                    property,
                    "is not base64",
                    "Set it to the sender's: whsec_ and the output of openssl rand -base64 32");
        }
        this.tolerance = tolerance;
        this.clock = clock;
    }

    /// @param header a function that looks up a header by its lower-case name
    public boolean areValid(Function<String, @Nullable String> header, byte[] body) {
        return areValid(
                header.apply("webhook-id"),
                header.apply("webhook-timestamp"),
                header.apply("webhook-signature"),
                body);
    }

    /// @param timestamp the Unix time in seconds
    /// @param signatures the signatures; several during secret rotation
    boolean areValid(
            @Nullable String id,
            @Nullable String timestamp,
            @Nullable String signatures,
            byte[] body) {
        if (id == null || timestamp == null || signatures == null || !isRecent(timestamp)) {
            return false;
        }
        try {
            var expected =
                    signer.sign(id, Long.parseLong(timestamp), new String(body, UTF_8))
                            .getBytes(UTF_8);
            return Arrays.stream(signatures.split(" ", -1))
                    .anyMatch(it -> MessageDigest.isEqual(it.getBytes(UTF_8), expected));
        } catch (WebhookSigningException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }

    private boolean isRecent(String timestamp) {
        try {
            var signedAt = Instant.ofEpochSecond(Long.parseLong(timestamp));
            return Duration.between(signedAt, clock.instant()).abs().compareTo(tolerance) <= 0;
        } catch (NumberFormatException | DateTimeException | ArithmeticException _) {
            return false;
        }
    }
}
