package com.winemall.simulators.payments;

import static java.util.Objects.requireNonNull;

import com.winemall.simulators.web.InvalidParameterException;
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
record PaymentIntent(
        String id,
        long amount,
        Status status,
        int attempt,
        long authorized,
        long captured,
        long voided,
        long refunded,
        @Nullable Refusal declineCode,
        Instant createdAt,
        Instant updatedAt,
        @Nullable Terms terms,
        Aftermath aftermath) {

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
    /// @param refusal the rejection reason; null if the movement succeeded, now or earlier
    record Decision(@Nullable PaymentIntent intent, @Nullable Refusal refusal) {

        private static Decision done(PaymentIntent intent) {
            return new Decision(intent, null);
        }

        private static Decision refused(Refusal refusal) {
            return new Decision(null, refusal);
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
        requireNonNull(aftermath);
    }

    /// Decides about a movement. Pure: no clock and no I/O.
    ///
    /// @param before the current intent; null for a new one
    /// @param ofCard why the card of an authorization cannot pay; null if it can
    static Decision decide(
            String id,
            @Nullable PaymentIntent before,
            MoneyMovement movement,
            @Nullable Refusal ofCard,
            Instant at) {
        return switch (movement) {
            case MoneyMovement.Authorize authorize ->
                    (before == null ? fresh(id, authorize.amount(), at) : before)
                            .authorize(authorize, ofCard, at);
            case MoneyMovement.Capture(var amount) ->
                    before == null
                            ? Decision.refused(Refusal.NOT_AUTHORIZED)
                            : before.capture(amount, at);
            case MoneyMovement.Release() -> (before == null ? fresh(id, 0, at) : before).close(at);
            case MoneyMovement.Refund refund ->
                    before == null
                            ? Decision.refused(Refusal.NOT_CAPTURED)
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
                Aftermath.NONE);
    }

    private Decision authorize(
            MoneyMovement.Authorize wanted, @Nullable Refusal ofCard, Instant at) {
        return switch (status) {
            case CAPTURED, VOIDED, REFUNDED -> Decision.refused(Refusal.INTENT_CLOSED);
            case REQUIRES_PAYMENT, AUTHORIZED -> {
                // An order that was adjusted after an authorization needs less.
                if (status == Status.AUTHORIZED) {
                    yield wanted.amount() <= amount
                            ? Decision.done(attempted(wanted, amount, null, at))
                            : Decision.refused(Refusal.AMOUNT_MISMATCH);
                }
                yield new Decision(attempted(wanted, wanted.amount(), ofCard, at), ofCard);
            }
        };
    }

    private PaymentIntent attempted(
            MoneyMovement.Authorize wanted, long newAmount, @Nullable Refusal refusal, Instant at) {
        boolean declined = refusal != null;
        return new PaymentIntent(
                id,
                newAmount,
                declined ? Status.REQUIRES_PAYMENT : Status.AUTHORIZED,
                Math.max(attempt, wanted.attempt()),
                declined ? 0 : newAmount,
                0,
                0,
                0,
                refusal,
                createdAt,
                at,
                new Terms(
                        wanted.currency(),
                        wanted.expectsTest(),
                        Card.of(wanted.token()),
                        Card.fingerprintOf(wanted.token())),
                aftermath);
    }

    private Decision capture(long wanted, Instant at) {
        return switch (status) {
            case REQUIRES_PAYMENT, VOIDED, REFUNDED -> Decision.refused(Refusal.NOT_AUTHORIZED);
            case AUTHORIZED ->
                    wanted <= amount
                            ? Decision.done(
                                    moved(
                                            Status.CAPTURED,
                                            wanted,
                                            wanted,
                                            authorized - wanted,
                                            0,
                                            at))
                            : Decision.refused(Refusal.AMOUNT_MISMATCH);
            case CAPTURED ->
                    wanted == amount
                            ? Decision.done(this)
                            : Decision.refused(Refusal.AMOUNT_MISMATCH);
        };
    }

    private Decision close(Instant at) {
        return switch (status) {
            case VOIDED -> Decision.done(this);
            case REQUIRES_PAYMENT, AUTHORIZED ->
                    Decision.done(moved(Status.VOIDED, amount, 0, authorized, 0, at));
            case CAPTURED, REFUNDED -> Decision.refused(Refusal.ALREADY_CAPTURED);
        };
    }

    private Decision refund(MoneyMovement.Refund wanted, Instant at) {
        if (captured == 0) {
            return Decision.refused(Refusal.NOT_CAPTURED);
        }
        if (refunded + wanted.amount() > captured) {
            return Decision.refused(Refusal.REFUND_TOO_LARGE);
        }
        if (aftermath.forbidsRefunds()) {
            return Decision.refused(Refusal.DISPUTED);
        }
        if (aftermath.cancellations() >= Aftermath.CANCELLATIONS_MAX) {
            return Decision.refused(Refusal.TOO_MANY_CANCELLATIONS);
        }
        var card = terms == null ? Card.GOOD : terms.card();
        if (card == Card.REFUND_REFUSED) {
            return new Decision(after(aftermath.refused(), refunded, at), Refusal.REFUND_REFUSED);
        }
        var made =
                new Aftermath.Refund(
                        Objects.requireNonNullElse(
                                wanted.name(), "refund-" + aftermath.cancellations()),
                        wanted.amount(),
                        card == Card.REFUND_PENDING
                                ? Aftermath.RefundStatus.PENDING
                                : Aftermath.RefundStatus.SUCCEEDED);
        return Decision.done(after(aftermath.with(made), refunded + wanted.amount(), at));
    }

    /// The bank decides about the last refund. Also one that had succeeded can fail.
    Decision endRefund(Aftermath.RefundStatus end, Instant at) {
        var refunds = aftermath.refunds();
        if (refunds.isEmpty() || refunds.getLast().status() == Aftermath.RefundStatus.FAILED) {
            return Decision.refused(Refusal.NO_REFUND);
        }
        long back = end == Aftermath.RefundStatus.FAILED ? refunds.getLast().amount() : 0;
        return Decision.done(after(aftermath.withLastRefund(end), refunded - back, at));
    }

    Decision dispute(Aftermath.DisputeStatus to, Instant at) {
        return status == Status.CAPTURED
                ? Decision.done(
                        after(aftermath.withDispute(to, captured - refunded, at), refunded, at))
                : Decision.refused(Refusal.NOT_CAPTURED);
    }

    private PaymentIntent after(Aftermath next, long nowRefunded, Instant at) {
        return new PaymentIntent(
                id,
                amount,
                nowRefunded == captured ? Status.REFUNDED : Status.CAPTURED,
                attempt,
                authorized,
                captured,
                voided,
                nowRefunded,
                declineCode,
                createdAt,
                at,
                terms,
                next);
    }

    private PaymentIntent moved(
            Status to,
            long newAmount,
            long nowCaptured,
            long nowVoided,
            long nowRefunded,
            Instant at) {
        return new PaymentIntent(
                id,
                newAmount,
                to,
                attempt,
                authorized,
                nowCaptured,
                nowVoided,
                nowRefunded,
                declineCode,
                createdAt,
                at,
                terms,
                aftermath);
    }
}
