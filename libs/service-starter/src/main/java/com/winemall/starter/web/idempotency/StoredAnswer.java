package com.winemall.starter.web.idempotency;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The answer to the first request with a key.
///
/// @param fingerprint hash of the request's method, path and body
/// @param body as JSON
@SuppressWarnings("ArrayRecordComponent") // compared by isFor only
public record StoredAnswer(
        IdempotencyKey key,
        byte[] fingerprint,
        int status,
        @Nullable String location,
        String body) {

    /// Whether [PersonalDataEraser] has erased this answer.
    boolean isErased() {
        return fingerprint.length == 0;
    }

    /// Whether a request with this fingerprint repeats the first one.
    public boolean isFor(byte[] otherFingerprint) {
        return Arrays.equals(fingerprint, otherFingerprint);
    }
}
