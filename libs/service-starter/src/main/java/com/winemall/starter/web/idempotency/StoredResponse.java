package com.winemall.starter.web.idempotency;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The response to the first request with a key.
///
/// @param fingerprint the hash of the request's method, path and body
/// @param body the response body as JSON
@SuppressWarnings("ArrayRecordComponent") // compared by isFor only
public record StoredResponse(
        IdempotencyKey key,
        byte[] fingerprint,
        int status,
        @Nullable String location,
        String body) {

    /// The status of a key that is claimed, and has no response yet.
    static final int PENDING = 0;

    boolean isPending() {
        return status == PENDING;
    }

    /// Whether [PersonalDataEraser] has erased this response.
    boolean isErased() {
        return fingerprint.length == 0;
    }

    /// Whether a request with this fingerprint is a retry of the first one.
    public boolean isFor(byte[] otherFingerprint) {
        return Arrays.equals(fingerprint, otherFingerprint);
    }
}
