package com.winemall.firstcome.pool;

import com.winemall.starter.secret.Sha256;
import java.time.Duration;
import java.util.HexFormat;
import java.util.UUID;

/// Orders the people who enter a pool shortly before its opening, using a commit-reveal scheme. The
/// hash of the secret is published from the start, so that the shop cannot change the secret later.
/// The secret itself is published only at the end, with the `AdmissionLog`, so that customers
/// cannot compute their lots beforehand and choose the account with the best one.
///
/// @param secret the secret, as 64 hexadecimal digits
public record Lottery(String secret) {

    /// No clock is exact, so every opening has a lottery of at least this length.
    public static final Duration WINDOW_MIN = Duration.ofSeconds(1);

    /// The SHA-256 hash of the secret, in hexadecimal digits.
    public String hash() {
        return hash(secret);
    }

    /// The person with the lower lot comes first.
    public String lotOf(String pseudonym) {
        return hash(secret + ":" + pseudonym);
    }

    public static String pseudonym(UUID poolId, UUID person) {
        return hash(poolId + ":" + person);
    }

    public static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text));
    }

    /// Redacts the secret.
    @Override
    public String toString() {
        return "Lottery[" + hash() + "]";
    }
}
