package com.winemall.tokens;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoint at which a gateway exchanges an API key for an access token at user-service (ADR
/// 47).
public final class KeyExchange {

    public static final String PATH = "/key-tokens";

    /// Distinguishes an API key from an access token, and lets secret scanners detect it.
    public static final String PREFIX = "wmk_";

    public static final Duration TOKEN_LIFETIME = Duration.ofMinutes(15);

    private static final Pattern KEY = Pattern.compile(PREFIX + "[A-Za-z0-9_-]{43}");

    private KeyExchange() {}

    /// Whether a bearer token has the form of an API key.
    public static boolean isKey(String bearer) {
        return bearer.startsWith(PREFIX) && KEY.matcher(bearer).matches();
    }

    public record Request(String key) {

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /// @param accessToken the JWT; null if the key is unknown, revoked or expired
    public record Response(@Nullable String accessToken) {

        @Override
        public String toString() {
            return "(secret)";
        }
    }
}
