package com.winemall.order.orders.core;

import com.winemall.contracts.OrderId;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The payment of one order at one moment.
///
/// @param amount in minor units
/// @param attempt from 1
/// @param token kept until the authorisation has been answered
/// @param authorizeUntil the order's payment deadline
/// @param capturedAt when the money was taken: at once by some providers, before the stock is
///   committed; kept after a refund
/// @param dueAt when [PaymentSteps#next] is due
/// @param refunded what was refunded while the order went on, in minor units, sent to the provider
///   or not
/// @param failures of the provider since the last progress
/// @param reference the provider's own id of the payment
/// @param test whether it was made while the shop was tried out
public record Payment(
        OrderId orderId,
        long amount,
        PaymentStatus status,
        int attempt,
        @Nullable PaymentToken token,
        Instant authorizeUntil,
        @Nullable Instant capturedAt,
        @Nullable Instant dueAt,
        int failures,
        @Nullable String lastError,
        Instant updatedAt,
        long refunded,
        @Nullable String reference,
        boolean test) {

    /// How long one instance has for a step: longer than the five calls that an authorisation may
    /// take.
    public static final Duration LEASE = Duration.ofSeconds(30);

    /// @param before the attempt that has failed; null for the first
    static Payment attempt(
            Order order,
            @Nullable Payment before,
            PaymentToken token,
            PaymentMode mode,
            Instant now) {
        if (before != null && before.status != PaymentStatus.FAILED) {
            throw new IllegalStateException(order.id() + " has a payment that is " + before.status);
        }
        return new Payment(
                order.id(),
                order.total(),
                PaymentStatus.AUTHORIZING,
                before == null ? 1 : before.attempt + 1,
                token,
                Objects.requireNonNull(order.paymentDueAt()),
                null,
                now.plus(LEASE),
                0,
                null,
                now,
                0,
                before == null ? null : before.reference,
                mode.test());
    }

    /// Money that the provider's window has taken by itself, and that has to go back.
    static Payment unasked(OrderId order, long amount, PaymentMode mode, Instant now) {
        return new Payment(
                order,
                amount,
                PaymentStatus.RETURNING,
                1,
                null,
                now,
                null,
                now.plus(LEASE),
                0,
                null,
                now,
                0,
                null,
                mode.test());
    }

    boolean isFree() {
        return amount == 0;
    }

    /// Whether it is a test payment that the shop's present keys cannot reach.
    public boolean isFromTrialBefore(PaymentMode now) {
        return test && !now.test();
    }

    public Charge charge() {
        return new Charge(orderId, amount, attempt, reference);
    }

    /// What is left to refund, in minor units.
    public long rest() {
        return amount - refunded;
    }

    /// Whether an answer to that payment's call still applies to this one.
    boolean isSameAttemptAs(Payment other) {
        return status == other.status && attempt == other.attempt;
    }

    /// @param providerReference null if the provider has none
    /// @param takenAt null if the money is only reserved
    Payment authorized(@Nullable String providerReference, @Nullable Instant takenAt, Instant now) {
        var known = providerReference == null ? reference : providerReference;
        return moved(PaymentStatus.AUTHORIZED, takenAt, null, null, known, now);
    }

    Payment failed(String reason, Instant now) {
        return moved(PaymentStatus.FAILED, capturedAt, null, reason, reference, now);
    }

    Payment captured(Instant now) {
        return moved(PaymentStatus.CAPTURED, capturedOr(now), null, null, reference, now);
    }

    Payment capturing(Instant now) {
        return moved(PaymentStatus.CAPTURING, capturedAt, now.plus(LEASE), null, reference, now);
    }

    Payment returning(@Nullable String reason, Instant now) {
        return moved(PaymentStatus.RETURNING, capturedAt, now.plus(LEASE), reason, reference, now);
    }

    /// The order goes on, and gets a part of its money back.
    Payment partlyRefunded(long part, Instant now) {
        return new Payment(
                orderId,
                amount,
                status,
                attempt,
                token,
                authorizeUntil,
                capturedAt,
                dueAt,
                failures,
                lastError,
                now,
                refunded + part,
                reference,
                test);
    }

    Payment released(Instant now) {
        return moved(PaymentStatus.RETURNED, capturedAt, null, null, reference, now);
    }

    Payment leftToRefund(Instant now) {
        return moved(PaymentStatus.RETURNED, capturedOr(now), null, null, reference, now);
    }

    private Instant capturedOr(Instant now) {
        return capturedAt == null ? now : capturedAt;
    }

    /// The provider has not answered and is asked again.
    Payment postponed(Instant due, String reason, Instant now) {
        return new Payment(
                orderId,
                amount,
                status,
                attempt,
                token,
                authorizeUntil,
                capturedAt,
                due,
                failures + 1,
                reason,
                now,
                refunded,
                reference,
                test);
    }

    private Payment moved(
            PaymentStatus to,
            @Nullable Instant captured,
            @Nullable Instant due,
            @Nullable String reason,
            @Nullable String providerReference,
            Instant now) {
        return new Payment(
                orderId,
                amount,
                to,
                attempt,
                null,
                authorizeUntil,
                captured,
                due,
                0,
                reason,
                now,
                refunded,
                providerReference,
                test);
    }
}
