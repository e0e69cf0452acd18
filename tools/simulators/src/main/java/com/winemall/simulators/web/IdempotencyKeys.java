package com.winemall.simulators.web;

import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/// What the simulators have in common about the header `Idempotency-Key`.
public final class IdempotencyKeys {

    public static final String HEADER = "Idempotency-Key";

    private static final int LENGTH_MAX = 255;

    private IdempotencyKeys() {}

    public static void checkKey(String key) {
        InvalidParameterException.unless(
                !key.isBlank() && key.length() <= LENGTH_MAX,
                HEADER,
                "must have from 1 to " + LENGTH_MAX + " characters");
    }

    public static ErrorResponseException keyReused() {
        return Problems.of(
                HttpStatus.UNPROCESSABLE_CONTENT,
                "IDEMPOTENCY_KEY_REUSED",
                "This idempotency key was used for another request");
    }
}
