package com.winemall.simulators.payments;

import org.jspecify.annotations.Nullable;

/// The test cards, each with a token that says how an authorization ends.
enum Card {
    GOOD,
    DECLINED,

    /// Authorizes after three seconds.
    SLOW,

    /// Returns 503, and nothing is stored.
    UNAVAILABLE,

    /// Authorizes, and the connection ends without a response.
    LOST_REPLY,

    /// Pays only through the test channel.
    TEST_CHANNEL,

    /// Its refunds stay pending until they are decided by hand.
    REFUND_PENDING,

    /// Its bank rejects each refund.
    REFUND_REJECTED,
    UNKNOWN;

    /// Tokens such as `tok_ok_anna` pay like `tok_ok`, each with a card of its own.
    private static final String NAMED = "tok_ok_";

    /// Null for the other test cards, which all customers share.
    static @Nullable String fingerprintOf(String token) {
        return token.startsWith(NAMED) ? token.substring(NAMED.length()) : null;
    }

    static Card of(String token) {
        return switch (token) {
            case "tok_ok" -> GOOD;
            case "tok_declined" -> DECLINED;
            case "tok_slow" -> SLOW;
            case "tok_unavailable" -> UNAVAILABLE;
            case "tok_lost_reply" -> LOST_REPLY;
            case "tok_test_channel" -> TEST_CHANNEL;
            case "tok_refund_pending" -> REFUND_PENDING;
            case "tok_refund_rejected" -> REFUND_REJECTED;
            default -> token.startsWith(NAMED) ? GOOD : UNKNOWN;
        };
    }

    /// Null if the card can pay.
    @Nullable Rejection rejection(boolean expectsTest) {
        return switch (this) {
            case DECLINED -> Rejection.CARD_DECLINED;
            case UNKNOWN -> Rejection.TOKEN_UNKNOWN;
            case TEST_CHANNEL -> expectsTest ? null : Rejection.TEST_CHANNEL;
            case GOOD, SLOW, UNAVAILABLE, LOST_REPLY, REFUND_PENDING, REFUND_REJECTED -> null;
        };
    }
}
