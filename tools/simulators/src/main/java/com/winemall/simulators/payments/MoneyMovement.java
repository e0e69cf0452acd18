package com.winemall.simulators.payments;

import com.winemall.simulators.web.InvalidParameterException;
import org.jspecify.annotations.Nullable;

/// A request to move the money of a payment intent: the bodies of the four requests.
sealed interface MoneyMovement {

    /// @param attempt the shop's authorisation attempt number for this intent
    /// @param test whether the shop expects a payment of the test channel
    record Authorize(
            long amount,
            int attempt,
            String token,
            @Nullable String currency,
            @Nullable Boolean test)
            implements MoneyMovement {

        public Authorize {
            checkAmount(amount);
            InvalidParameterException.unless(attempt >= 1, "attempt", "must be 1 or more");
            InvalidParameterException.unless(
                    token != null && !token.isBlank() && token.length() <= TOKEN_LENGTH_MAX,
                    "token",
                    "must have from 1 to " + TOKEN_LENGTH_MAX + " characters");
        }

        boolean expectsTest() {
            return Boolean.TRUE.equals(test);
        }
    }

    record Capture(long amount) implements MoneyMovement {

        public Capture {
            checkAmount(amount);
        }
    }

    /// Releases what was authorized, and closes the intent.
    record Release() implements MoneyMovement {}

    /// @param name the name that the shop looks it up by
    record Refund(long amount, @Nullable String name) implements MoneyMovement {

        public Refund {
            checkAmount(amount);
        }
    }

    long AMOUNT_MAX = 1_000_000_000_000L;
    int TOKEN_LENGTH_MAX = 255;

    /// Identifies the request under its idempotency key. Stored: the format must not change.
    default String signature() {
        return switch (this) {
            case Authorize(var amount, var attempt, var token, _, _) ->
                    "authorize %d, attempt %d, %s".formatted(amount, attempt, token);
            case Capture(var amount) -> "capture " + amount;
            case Release() -> "void";
            case Refund(var amount, _) -> "refund " + amount;
        };
    }

    static void checkAmount(long amount) {
        InvalidParameterException.unless(
                amount >= 1 && amount <= AMOUNT_MAX, "amount", "must be from 1 to " + AMOUNT_MAX);
    }
}
