package com.winemall.simulators.payments;

import static java.util.Objects.requireNonNull;

import com.winemall.simulators.web.InvalidParameterException;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The payment of one order. It is authorized and captured once, and refunded in one or more parts.
///
/// @param id the intent ID, chosen by the shop
/// @param amount the amount last authorised, then the amount captured, which may be lower
/// @param attempt the last authorization that reached the provider; 0 if none did
/// @param authorized minor units that were ever authorized; likewise captured, voided and refunded
/// @param declineCode the decline code; null unless the last authorisation was declined
/// @param terms the last authorisation's terms; null until one reaches the provider
@RecordBuilder
record PaymentIntent(
        String id,
        long amount,
        Status status,
        int attempt,
        long authorized,
        long captured,
        long voided,
        long refunded,
        @Nullable Rejection declineCode,
        Instant createdAt,
        Instant updatedAt,
        @Nullable Terms terms,
        PostCapture postCapture)
        implements PaymentIntentBuilder.With {

    enum Status {
        /// New, or the last authorization was declined.
        REQUIRES_PAYMENT,
        AUTHORIZED,
        CAPTURED,
        /// Closed: no money can move any more.
        VOIDED,
        REFUNDED
    }

    /// The terms of the last authorisation.
    ///
    /// @param currency the currency; null if the shop sent none
    /// @param test whether it went through the test channel
    /// @param fingerprint the card fingerprint, if any
    record Terms(
            @Nullable String currency, boolean test, Card card, @Nullable String fingerprint) {}

    /// @param intent the intent after the movement; null if nothing is to be stored
    /// @param rejection the rejection reason; null if the movement succeeded, now or earlier
    record Decision(@Nullable PaymentIntent intent, @Nullable Rejection rejection) {

        private static Decision accepted(PaymentIntent intent) {
            return new Decision(intent, null);
        }

        private static Decision rejected(Rejection rejection) {
            return new Decision(null, rejection);
        }
    }

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    static void checkId(String field, String id) {
        InvalidParameterException.unless(
                id != null && ID.matcher(id).matches(), field, "must match " + ID);
    }

    PaymentIntent {
        requireNonNull(id);
        requireNonNull(status);
        requireNonNull(createdAt);
        requireNonNull(updatedAt);
        requireNonNull(postCapture);
    }

    /// Decides about a movement. Pure: no clock and no I/O.
    ///
    /// @param before the current intent; null for a new one
    /// @param cardRejection why the card of an authorization cannot pay; null if it can
    static Decision decide(
            String id,
            @Nullable PaymentIntent before,
            MoneyMovement movement,
            @Nullable Rejection cardRejection,
            Instant at) {
        return switch (movement) {
            case MoneyMovement.Authorize authorize ->
                    (before == null ? fresh(id, authorize.amount(), at) : before)
                            .authorize(authorize, cardRejection, at);
            case MoneyMovement.Capture(var amount) ->
                    before == null
                            ? Decision.rejected(Rejection.NOT_AUTHORIZED)
                            : before.capture(amount, at);
            case MoneyMovement.Release() -> (before == null ? fresh(id, 0, at) : before).close(at);
            case MoneyMovement.Refund refund ->
                    before == null
                            ? Decision.rejected(Rejection.NOT_CAPTURED)
                            : before.refund(refund, at);
        };
    }

    private static PaymentIntent fresh(String id, long amount, Instant at) {
        return new PaymentIntent(
                id,
                amount,
                Status.REQUIRES_PAYMENT,
                0,
                0,
                0,
                0,
                0,
                null,
                at,
                at,
                null,
                PostCapture.NONE);
    }

    private Decision authorize(
            MoneyMovement.Authorize requested, @Nullable Rejection cardRejection, Instant at) {
        return switch (status) {
            case CAPTURED, VOIDED, REFUNDED -> Decision.rejected(Rejection.INTENT_CLOSED);
            case REQUIRES_PAYMENT, AUTHORIZED -> {
                // An order that was adjusted after an authorization needs less.
                if (status == Status.AUTHORIZED) {
                    yield requested.amount() <= amount
                            ? Decision.accepted(attempted(requested, amount, null, at))
                            : Decision.rejected(Rejection.AMOUNT_MISMATCH);
                }
                yield new Decision(
                        attempted(requested, requested.amount(), cardRejection, at), cardRejection);
            }
        };
    }

    private PaymentIntent attempted(
            MoneyMovement.Authorize requested,
            long newAmount,
            @Nullable Rejection rejection,
            Instant at) {
        boolean declined = rejection != null;
        return new PaymentIntent(
                id,
                newAmount,
                declined ? Status.REQUIRES_PAYMENT : Status.AUTHORIZED,
                Math.max(attempt, requested.attempt()),
                declined ? 0 : newAmount,
                0,
                0,
                0,
                rejection,
                createdAt,
                at,
                new Terms(
                        requested.currency(),
                        requested.expectsTest(),
                        Card.of(requested.token()),
                        Card.fingerprintOf(requested.token())),
                postCapture);
    }

    private Decision capture(long requested, Instant at) {
        return switch (status) {
            case REQUIRES_PAYMENT, VOIDED, REFUNDED -> Decision.rejected(Rejection.NOT_AUTHORIZED);
            case AUTHORIZED ->
                    requested <= amount
                            ? Decision.accepted(
                                    moved(
                                            Status.CAPTURED,
                                            requested,
                                            requested,
                                            authorized - requested,
                                            0,
                                            at))
                            : Decision.rejected(Rejection.AMOUNT_MISMATCH);
            case CAPTURED ->
                    requested == amount
                            ? Decision.accepted(this)
                            : Decision.rejected(Rejection.AMOUNT_MISMATCH);
        };
    }

    private Decision close(Instant at) {
        return switch (status) {
            case VOIDED -> Decision.accepted(this);
            case REQUIRES_PAYMENT, AUTHORIZED ->
                    Decision.accepted(moved(Status.VOIDED, amount, 0, authorized, 0, at));
            case CAPTURED, REFUNDED -> Decision.rejected(Rejection.ALREADY_CAPTURED);
        };
    }

    private Decision refund(MoneyMovement.Refund requested, Instant at) {
        if (captured == 0) {
            return Decision.rejected(Rejection.NOT_CAPTURED);
        }
        if (refunded + requested.amount() > captured) {
            return Decision.rejected(Rejection.REFUND_TOO_LARGE);
        }
        if (postCapture.forbidsRefunds()) {
            return Decision.rejected(Rejection.DISPUTED);
        }
        if (postCapture.cancellations() >= PostCapture.CANCELLATIONS_MAX) {
            return Decision.rejected(Rejection.TOO_MANY_CANCELLATIONS);
        }
        var card = terms == null ? Card.GOOD : terms.card();
        if (card == Card.REFUND_REJECTED) {
            return new Decision(
                    after(postCapture.withRejectedRefund(), refunded, at),
                    Rejection.REFUND_REJECTED);
        }
        var refund =
                new PostCapture.Refund(
                        Objects.requireNonNullElse(
                                requested.name(), "refund-" + postCapture.cancellations()),
                        requested.amount(),
                        card == Card.REFUND_PENDING
                                ? PostCapture.RefundStatus.PENDING
                                : PostCapture.RefundStatus.SUCCEEDED);
        return Decision.accepted(
                after(postCapture.with(refund), refunded + requested.amount(), at));
    }

    /// The bank decides about the last refund. Also one that had succeeded can fail.
    Decision endRefund(PostCapture.RefundStatus end, Instant at) {
        var refunds = postCapture.refunds();
        if (refunds.isEmpty() || refunds.getLast().status() == PostCapture.RefundStatus.FAILED) {
            return Decision.rejected(Rejection.NO_REFUND);
        }
        long reversed = end == PostCapture.RefundStatus.FAILED ? refunds.getLast().amount() : 0;
        return Decision.accepted(after(postCapture.withLastRefund(end), refunded - reversed, at));
    }

    Decision dispute(PostCapture.DisputeStatus to, Instant at) {
        return status == Status.CAPTURED
                ? Decision.accepted(
                        after(postCapture.withDispute(to, captured - refunded, at), refunded, at))
                : Decision.rejected(Rejection.NOT_CAPTURED);
    }

    private PaymentIntent after(PostCapture next, long nowRefunded, Instant at) {
        return with().status(nowRefunded == captured ? Status.REFUNDED : Status.CAPTURED)
                .refunded(nowRefunded)
                .updatedAt(at)
                .postCapture(next)
                .build();
    }

    private PaymentIntent moved(
            Status to,
            long newAmount,
            long nowCaptured,
            long nowVoided,
            long nowRefunded,
            Instant at) {
        return with().amount(newAmount)
                .status(to)
                .captured(nowCaptured)
                .voided(nowVoided)
                .refunded(nowRefunded)
                .updatedAt(at)
                .build();
    }
}
