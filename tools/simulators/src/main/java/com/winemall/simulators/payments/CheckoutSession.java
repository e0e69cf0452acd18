package com.winemall.simulators.payments;

import com.winemall.simulators.web.InvalidParameterException;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Currency;
import org.jspecify.annotations.Nullable;

/// A customer's visit to the payment page. No money moves before the shop has confirmed it, unless
/// the customer chooses the immediate method.
///
/// @param key the browser takes it back to the shop, which confirms the payment with it
/// @param currency the currency, in whose minor units the amount is given; won by default
/// @param test whether the shop expects a payment of the test channel
/// @param returnTo the shop's page
/// @param updatedAt when the customer decided, or the visit was announced
@RecordBuilder
record CheckoutSession(
        String key,
        String orderId,
        long amount,
        @Nullable Currency currency,
        @Nullable Boolean test,
        URI returnTo,
        State state,
        Instant updatedAt)
        implements CheckoutSessionBuilder.With {

    enum State {
        OPEN,
        APPROVED,
        /// The immediate method has taken the money.
        CHARGED,
        DECLINED
    }

    static final String KEY_PREFIX = "pay_";

    private static final Duration CONFIRM_WITHIN = Duration.ofMinutes(10);

    CheckoutSession decided(State decision, Instant at) {
        return with().state(decision).updatedAt(at).build();
    }

    /// Null if the payment can be confirmed.
    @Nullable Rejection rejection(String id, long requestedAmount, Instant at) {
        if (!orderId.equals(id)) {
            return Rejection.TOKEN_UNKNOWN;
        }
        return switch (state) {
            case OPEN -> Rejection.NOT_APPROVED;
            case CHARGED -> Rejection.INTENT_CLOSED;
            case DECLINED -> Rejection.CARD_DECLINED;
            case APPROVED -> {
                if (updatedAt.plus(CONFIRM_WITHIN).isBefore(at)) {
                    yield Rejection.SESSION_EXPIRED;
                }
                yield requestedAmount == amount ? null : Rejection.AMOUNT_MISMATCH;
            }
        };
    }

    /// Where the browser goes from the payment page.
    URI redirectUrl() {
        return state == State.OPEN
                ? returnTo
                : URI.create(returnTo + "?paymentKey=" + key + "&amount=" + amount);
    }

    /// The shop's request for a session.
    record Request(
            String orderId,
            long amount,
            @Nullable Currency currency,
            @Nullable Boolean test,
            URI returnTo) {

        Request {
            PaymentIntent.checkId("orderId", orderId);
            MoneyMovement.checkAmount(amount);
            InvalidParameterException.unless(
                    returnTo != null
                            && returnTo.toString().matches("https?://[^?#]+")
                            && returnTo.getHost() != null,
                    "returnTo",
                    "must be an address without a query");
        }
    }
}
