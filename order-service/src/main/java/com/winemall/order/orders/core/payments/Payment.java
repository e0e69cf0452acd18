package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.Order;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An immutable snapshot of an order's payment.
///
/// @param amount the amount, in minor units
/// @param attempt the attempt number, starting at 1
/// @param token the payment token, kept until the authorisation has a result
/// @param authorizeUntil the order's payment deadline, including any grace period
/// @param capturedAt the capture time, kept after a refund. Some providers capture immediately,
///   before the stock is committed
/// @param dueAt when [PaymentSteps#next] is due. An offline payment is due, whatever its status,
///   until the provider has closed an earlier attempt to pay online
/// @param refunded the sum of the order's partial refunds in minor units, including those that were
///   not sent to the provider yet
/// @param failures the number of failed provider requests since the last status change
/// @param reference the provider's own id of the payment
/// @param test whether the payment was made while the shop was in trial mode
@RecordBuilder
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
        PaymentMethod method)
        implements PaymentBuilder.With {

    /// One instance's lease on a step. It outlasts the five provider requests that an authorisation
    /// may need.
    public static final Duration LEASE = Duration.ofSeconds(30);

    /// The time that a capture may need, including its wait for a permit.
    private static final Duration CAPTURE_MAX = Duration.ofSeconds(20);

    /// @param before the attempt that has failed; null for the first
    public static Payment attempt(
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
                order.grace().payableUntil(),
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
    public static Payment unsolicited(OrderId order, long amount, PaymentMode mode, Instant now) {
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

    /// Returns whether staff received the payment directly, without the provider.
    public boolean isOffline() {
        return method != PaymentMethod.PROVIDER;
    }

    /// Returns whether staff had recorded this payment by mistake, so that no money has moved.
    public boolean wasRecordedByMistake() {
        return isOffline() && status == PaymentStatus.FAILED;
    }

    /// Returns whether this attempt has no card, so it only checks whether the provider already has
    /// the payment.
    public boolean isStatusCheckOnly() {
        return PaymentToken.NONE.equals(token);
    }

    public boolean isFree() {
        return amount == 0;
    }

    /// Returns whether this is a test payment and the shop has gone live since. The shop's live
    /// keys cannot reach such a payment at the provider.
    public boolean isTestPaymentInLiveMode(PaymentMode currentMode) {
        return test && !currentMode.test();
    }

    public Charge charge() {
        return new Charge(orderId, amount, attempt, reference);
    }

    /// Returns the refundable balance, in minor units.
    public long refundableAmount() {
        return amount - refunded;
    }

    /// Returns whether both payments have the same status and attempt. If not, a provider response
    /// about the other one is stale.
    public boolean isSameAttemptAs(Payment other) {
        return status == other.status && attempt == other.attempt;
    }

    /// Keeps the lease, which doubles as the first timeout of the wait for the saga (ADR 6).
    ///
    /// @param providerReference the provider's payment ID; null if it has none
    /// @param captureTime the capture time; null if the payment is only authorised
    public Payment authorized(
            @Nullable String providerReference, @Nullable Instant captureTime, Instant now) {
        var mergedReference = providerReference == null ? reference : providerReference;
        return withStatus(PaymentStatus.AUTHORIZED, captureTime, dueAt, null, mergedReference, now);
    }

    /// Ends the lease of an authorised payment, whose order's timer takes over.
    public Payment withoutLease() {
        return withNextRequest(attempt, null, 0, null, updatedAt);
    }

    public Payment failed(String reason, Instant now) {
        return withStatus(PaymentStatus.FAILED, capturedAt, null, reason, reference, now);
    }

    /// Makes a failed attempt of an offline payment that was a mistake. If the provider has yet to
    /// close an attempt before it, that one counts again, and is closed like any other.
    public Payment undone(Instant now) {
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

    public Payment captured(Instant now) {
        return idle(PaymentStatus.CAPTURED, capturedOr(now), reference, now);
    }

    /// Keeps the lease if it outlasts a capture, because a new due time prevents a HOT update.
    public Payment capturing(Instant now) {
        var due = dueAt != null && dueAt.isAfter(now.plus(CAPTURE_MAX)) ? dueAt : now.plus(LEASE);
        return withStatus(PaymentStatus.CAPTURING, capturedAt, due, null, reference, now);
    }

    public Payment returning(@Nullable String reason, Instant now) {
        return withStatus(
                PaymentStatus.RETURNING, capturedAt, now.plus(LEASE), reason, reference, now);
    }

    /// Adds the provider's id of the payment, if it is missing.
    public Payment withReferenceIfAbsent(@Nullable String providerReference) {
        return withReference(reference == null ? providerReference : reference);
    }

    /// Records a partial refund, which leaves the order active.
    public Payment partlyRefunded(long part, Instant now) {
        return with().updatedAt(now).refunded(refunded + part).build();
    }

    public Payment voided(Instant now) {
        return idle(PaymentStatus.RETURNED, capturedAt, reference, now);
    }

    public Payment refundRequested(Instant now) {
        return idle(PaymentStatus.RETURNED, capturedOr(now), reference, now);
    }

    private Instant capturedOr(Instant now) {
        return capturedAt == null ? now : capturedAt;
    }

    /// Moves to a status in which no provider request is due, and clears the last error.
    private Payment idle(
            PaymentStatus to,
            @Nullable Instant captured,
            @Nullable String providerReference,
            Instant now) {
        return withStatus(to, captured, null, null, providerReference, now);
    }

    /// Records that the provider did not respond, and schedules a retry.
    public Payment postponed(Instant due, String reason, Instant now) {
        return withNextRequest(attempt, due, failures + 1, reason, now);
    }

    /// Leases an offline payment to void or refund the order's earlier online attempt.
    public Payment closingEarlierAttempt(Instant now) {
        return withNextRequest(attempt, now.plus(LEASE), 0, null, now);
    }

    /// Records that the provider has closed the attempt that came before this offline payment.
    public Payment earlierAttemptClosed(Instant now) {
        return withNextRequest(attempt, null, 0, null, now);
    }

    /// Records that the provider rejected the refund of the earlier online attempt. The retry uses
    /// a new name and backs off.
    public Payment refundRejected(Duration delay, String reason, Instant now) {
        var due = now.plus(delay.multipliedBy(attempt - 1L));
        return withNextRequest(attempt + 1, due, failures + 1, reason, now);
    }

    private Payment withNextRequest(
            int nextAttempt,
            @Nullable Instant due,
            int failedCalls,
            @Nullable String reason,
            Instant now) {
        return with().attempt(nextAttempt)
                .dueAt(due)
                .failures(failedCalls)
                .lastError(reason)
                .updatedAt(now)
                .build();
    }

    private Payment withStatus(
            PaymentStatus to,
            @Nullable Instant captured,
            @Nullable Instant due,
            @Nullable String reason,
            @Nullable String providerReference,
            Instant now) {
        return with().status(to)
                .token(null)
                .capturedAt(captured)
                .dueAt(isOffline() ? dueAt : due)
                .failures(0)
                .lastError(reason)
                .updatedAt(now)
                .reference(providerReference)
                .build();
    }
}
