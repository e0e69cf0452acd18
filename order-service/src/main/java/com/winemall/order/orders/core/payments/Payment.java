package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.core.Order;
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
/// @param dueAt when [PaymentSteps#next] is due. An offline payment is due, whatever its status,
///   until the provider has closed an earlier attempt to pay online
/// @param refunded the sum of the order's partial refunds in minor units, including those that were
///   not sent to the provider yet
/// @param failures how many calls to the provider have failed since the status last changed
/// @param reference the provider's own id of the payment
/// @param test whether the payment was made while the shop was in trial mode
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
        boolean test,
        PaymentMethod method) {

    /// One instance has this long for a step. It is longer than the five calls to the provider that
    /// an authorisation may take.
    public static final Duration LEASE = Duration.ofSeconds(30);

    /// @param before the attempt that has failed; null for the first
    static Payment attempt(
            Order order,
            @Nullable Payment before,
            PaymentToken token,
            PaymentMethod method,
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
                method == PaymentMethod.PROVIDER || (before != null && !before.isOffline())
                        ? now.plus(LEASE)
                        : null,
                0,
                null,
                now,
                0,
                before == null ? null : before.reference,
                mode.test(),
                method);
    }

    /// Creates a payment for money that the provider's payment window has charged without a request
    /// from this service. The money has to be returned.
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
                mode.test(),
                PaymentMethod.PROVIDER);
    }

    /// Returns whether staff have received the money, so that the provider knows nothing of it.
    public boolean isOffline() {
        return method != PaymentMethod.PROVIDER;
    }

    /// Returns whether staff had recorded this payment by mistake, so that no money has moved.
    public boolean isWithdrawn() {
        return isOffline() && status == PaymentStatus.FAILED;
    }

    public boolean isFree() {
        return amount == 0;
    }

    /// Returns whether this is a test payment and the shop has gone live since. The shop's live
    /// keys cannot reach such a payment at the provider.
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

    /// Returns whether both payments have the same status and attempt. Only then does the
    /// provider's answer about the other payment apply to this one.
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

    /// Makes a failed attempt of an offline payment that was a mistake. If the provider has yet to
    /// close an attempt before it, that one counts again, and is closed like any other.
    public Payment withdrawn(Instant now) {
        return new Payment(
                orderId,
                amount,
                PaymentStatus.FAILED,
                attempt,
                null,
                authorizeUntil,
                null,
                null,
                0,
                "its money was recorded by mistake",
                now,
                0,
                reference,
                test,
                dueAt == null ? method : PaymentMethod.PROVIDER);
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

    /// Adds the provider's id of the payment, if it is missing.
    Payment knownAs(@Nullable String providerReference) {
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
                updatedAt,
                refunded,
                reference == null ? providerReference : reference,
                test,
                method);
    }

    /// Records a partial refund, after which the order goes on.
    public Payment partlyRefunded(long part, Instant now) {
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
                test,
                method);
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

    /// Records that the provider has not answered, and when it is asked again.
    Payment postponed(Instant due, String reason, Instant now) {
        return withNextCall(attempt, due, failures + 1, reason, now);
    }

    /// Leases an offline payment for the call that returns what the provider has for its order.
    Payment closingEarlierAttempt(Instant now) {
        return withNextCall(attempt, now.plus(LEASE), 0, null, now);
    }

    /// Records that the provider has closed the attempt that came before this offline payment.
    Payment earlierAttemptClosed(Instant now) {
        return withNextCall(attempt, null, 0, null, now);
    }

    /// Records that the provider has refused to refund the attempt before this offline payment. The
    /// next request gets another name, and waits longer each time.
    Payment refundRefused(Duration delay, String reason, Instant now) {
        var due = now.plus(delay.multipliedBy(attempt - 1L));
        return withNextCall(attempt + 1, due, failures + 1, reason, now);
    }

    private Payment withNextCall(
            int nextAttempt,
            @Nullable Instant due,
            int failedCalls,
            @Nullable String reason,
            Instant now) {
        return new Payment(
                orderId,
                amount,
                status,
                nextAttempt,
                token,
                authorizeUntil,
                capturedAt,
                due,
                failedCalls,
                reason,
                now,
                refunded,
                reference,
                test,
                method);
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
                isOffline() ? dueAt : due,
                0,
                reason,
                now,
                refunded,
                providerReference,
                test,
                method);
    }
}
