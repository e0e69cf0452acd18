package com.winemall.starter.web.idempotency;

import com.winemall.starter.web.ProblemException;

/// An idempotency key, scoped to one caller.
///
/// @param person the caller ID; two callers may use the same value
/// @param value the value of the header `Idempotency-Key`
public record IdempotencyKey(String person, String value) {

    public static final String HEADER = "Idempotency-Key";
    public static final int LENGTH_MAX = 255;

    /// The person of a request to a public endpoint.
    static final String ANONYMOUS = "anybody";

    /// @throws ProblemException if the value of the header is empty or too long
    public static void requireValid(String value) {
        if (value.isBlank() || value.length() > LENGTH_MAX) {
            throw ProblemException.invalid(HEADER, "must have 1 to 255 characters");
        }
    }
}
