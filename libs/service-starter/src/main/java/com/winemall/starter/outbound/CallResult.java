package com.winemall.starter.outbound;

/// How a call of a [GuardedClient] has ended.
public sealed interface CallResult {

    /// @param body is cut off at the call's limit
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Answered(int status, byte[] body) implements CallResult {}

    enum Unanswered implements CallResult {
        ADDRESS_NOT_ALLOWED,
        TIMED_OUT,
        UNREACHABLE
    }
}
