package com.winemall.user.twofactor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.net.URLEncoder;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;

/// Time-based one-time passwords as all apps know them: six digits, a new code every 30 seconds.
final class Totp {

    static final int SECRET_BYTES = 20;

    /// Codes of the previous and the next time step are accepted too, because the clocks of phones
    /// are never exactly right.
    private static final int STEPS_OFF_MAX = 1;

    private static final TimeBasedOneTimePasswordGenerator CODES =
            new TimeBasedOneTimePasswordGenerator();

    private Totp() {}

    /// @return the time step that has this code; empty if none near `now` has
    static OptionalLong stepOf(String code, byte[] secret, Instant now) {
        long current = now.getEpochSecond() / CODES.getTimeStep().toSeconds();
        return LongStream.rangeClosed(current - STEPS_OFF_MAX, current + STEPS_OFF_MAX)
                .filter(step ->
                        MessageDigest.isEqual(
                                code(secret, step).getBytes(UTF_8), code.getBytes(UTF_8)))
                .findFirst();
    }

    static String code(byte[] secret, long step) {
        try {
            return CODES.generateOneTimePasswordString(
                    new SecretKeySpec(secret, CODES.getAlgorithm()),
                    Instant.ofEpochSecond(step * CODES.getTimeStep().toSeconds()));
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("a secret of any length is a key", e);
        }
    }

    /// The secret as people type it (RFC 4648).
    static String base32(byte[] secret) {
        return new Base32().encodeToString(secret);
    }

    /// What the QR code for the app says.
    static String uri(String issuer, String account, byte[] secret) {
        // Apps end the issuer at the first colon, even at an encoded one.
        var name = encoded(issuer.replace(":", ""));
        return "otpauth://totp/%s:%s?secret=%s&issuer=%s"
                .formatted(name, encoded(account), base32(secret), name);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
