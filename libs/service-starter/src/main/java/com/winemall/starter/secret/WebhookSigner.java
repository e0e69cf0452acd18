package com.winemall.starter.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.settings.InvalidSettingException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/// Creates and verifies signatures according to [Standard
/// Webhooks](https://www.standardwebhooks.com): HMAC-SHA256 of id, timestamp and raw body. A
/// replayed request is valid within the tolerance, so its receiver has to deduplicate it.
public final class WebhookSigner {

    private static final String PREFIX = "whsec_";
    private static final String ALGORITHM = "HmacSHA256";
    private static final String VERSION = "v1,";

    private final SecretKeySpec key;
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
        this.key = new SecretKeySpec(key(property, secret), ALGORITHM);
        this.tolerance = tolerance;
        this.clock = clock;
    }

    private static byte[] key(String property, String secret) {
        try {
            return Base64.getDecoder()
                    .decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : secret);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(
                    property,
                    "is not base64",
                    "Set it to the sender's: whsec_ and the output of openssl rand -base64 32");
        }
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
        var expected = signature(key, id, timestamp, body).getBytes(UTF_8);
        return Arrays.stream(signatures.split(" ", -1))
                .anyMatch(candidate -> MessageDigest.isEqual(candidate.getBytes(UTF_8), expected));
    }

    private boolean isRecent(String timestamp) {
        try {
            var signedAt = Instant.ofEpochSecond(Long.parseLong(timestamp));
            return Duration.between(signedAt, clock.instant()).abs().compareTo(tolerance) <= 0;
        } catch (NumberFormatException | DateTimeException | ArithmeticException _) {
            return false;
        }
    }

    /// Returns one signature for the header `webhook-signature`.
    ///
    /// @param secret a secret created by [#newSecret]
    public static String sign(Secret secret, String id, String timestamp, byte[] body) {
        var bytes = Base64.getDecoder().decode(secret.value().substring(PREFIX.length()));
        return signature(new SecretKeySpec(bytes, ALGORITHM), id, timestamp, body);
    }

    /// The secret has 48 bytes. Its base64 then needs no padding, which some libraries demand and
    /// which gets lost when it is copied.
    public static Secret newSecret() {
        var bytes = new byte[48];
        new SecureRandom().nextBytes(bytes);
        return new Secret(PREFIX + Base64.getEncoder().encodeToString(bytes));
    }

    private static String signature(SecretKeySpec key, String id, String timestamp, byte[] body) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
            return VERSION + Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
