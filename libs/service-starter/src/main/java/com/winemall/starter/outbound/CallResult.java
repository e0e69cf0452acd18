package com.winemall.starter.outbound;

/// The result of a [GuardedClient] request.
public sealed interface CallResult {

    /// @param body the response body, truncated at the request's limit
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Responded(int status, byte[] body) implements CallResult {}

    enum NoResponse implements CallResult {
        ADDRESS_NOT_ALLOWED,
        TIMED_OUT,
        UNREACHABLE
    }
}
