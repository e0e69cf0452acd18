package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent.PaymentPageOpened;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.DuplicatePayment;
import com.winemall.order.orders.core.payments.PayOrder.Outcome;
import com.winemall.order.orders.core.payments.PayOrder.Outcome.Rejection;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.AwaitingStockCommit;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.DuplicatePaymentFound;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.payments.PaymentToken;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The payment state machine: authorise the payment, let the saga commit the stock, and only then
/// capture. See [#applyAuthorization] for late payments. Amounts are in minor units.
///
/// A *box* is a combined shipment of one customer's orders, which share one delivery charge. An
/// *offline* payment is made at pick-up or by bank transfer.
///
/// Not thread-safe, and valid only inside the transaction that holds the order's lock.
public record PaymentRules(Order order, OrderBatch batch) {

    /// Returns why an order cannot be paid now, or empty if it can.
    public static Optional<Rejection> rejection(
            Order order, FulfilmentSettings fulfilment, Instant now) {
        var obstacle = ActionRules.paymentObstacle(order, now);
        if (obstacle != null) {
            return Optional.of(
                    obstacle == Obstacle.PAYMENT_WINDOW_CLOSED
                            ? new Outcome.DeadlinePassed(order)
                            : new Outcome.NotPayable(order));
        }
        return fulfilment.lacksAddress(order)
                ? Optional.of(new Outcome.AddressMissing(order))
                : Optional.empty();
    }

    /// Completes checkout before the redirect to the provider's hosted payment page. The order
    /// stays NOTPAYED.
    ///
    /// @param requested the chosen pick-up or delivery; null keeps the current one
    /// @param termsVersion the version of the terms shown to the customer
    /// @param confirmedAge the confirmed age in years, recorded only the first time
    /// @return why the order cannot be paid, in which case it has not changed
    public Optional<Rejection> checkOut(
            @Nullable Fulfilment requested,
            @Nullable String termsVersion,
            @Nullable Integer confirmedAge) {
        var rejection = checkoutRejection(requested);
        if (rejection.isPresent()) {
            return rejection;
        }
        if (requested != null
                && requested.type() == Fulfilment.Type.DELIVERY
                && order.offline().paysAtPickup()) {
            return Optional.of(new Outcome.PickupRequired(order));
        }
        completeCheckout(requested, termsVersion, confirmedAge);
        batch.publish(
                new PaymentPageOpened(
                        order.id(),
                        order.version(),
                        batch.now,
                        Objects.requireNonNull(order.deadline().paymentDueAt())));
        return Optional.empty();
    }

    /// Records that the customer is opening the provider's payment pop-up. The payment is in
    /// progress from now on, although this service only receives its result.
    public void providerPopupOpened() {
        if (rejection(order, batch.settings.fulfilment(), batch.now).isEmpty()) {
            order.grace().setCustomerAtProvider(true);
        }
    }

    /// Records that the customer's payment has to wait for those of others.
    public void queued() {
        if (rejection(order, batch.settings.fulfilment(), batch.now).isEmpty()) {
            order.grace().setCustomerAtProvider(true);
            lostTime().turnedAway();
        }
    }

    /// Records that the provider could not open its payment page.
    public void providerUnavailable() {
        if (rejection(order, batch.settings.fulfilment(), batch.now).isEmpty()) {
            lostTime().turnedAway();
        }
    }

    Optional<Rejection> checkoutRejection(@Nullable Fulfilment requested) {
        return rejection(order, batch.settings.fulfilment(), batch.now)
                .filter(it -> requested == null || !(it instanceof Outcome.AddressMissing))
                .or(() ->
                        requested != null
                                        && new FulfilmentRules(order, batch)
                                                .isBelowMinimumChargeWith(requested)
                                ? Optional.of(new Outcome.BelowMinimumCharge(order))
                                : Optional.empty());
    }

    /// Call it only if there is no [#checkoutRejection].
    void completeCheckout(
            @Nullable Fulfilment requested,
            @Nullable String termsVersion,
            @Nullable Integer confirmedAge) {
        new GuestRules(order, batch).ownerPays();
        if (requested != null) {
            new FulfilmentRules(order, batch).choose(requested);
        }
        order.confirm(termsVersion, confirmedAge);
    }

    /// Sets the order to PAYING before any money moves. The order is locked, so this cannot race
    /// with the deadline, a cancellation or a second payment.
    ///
    /// @return the payment, leased for `PaymentSteps.authorizeOrRecover`; empty if there is a
    ///   [#rejection], or while another order of its combined shipment is being paid
    public Optional<Payment> start(PaymentToken token) {
        if (rejection(order, batch.settings.fulfilment(), batch.now).isPresent()) {
            return Optional.empty();
        }
        if (new BoxRules(order, batch).awaitsOtherPayment()) {
            lostTime().turnedAway();
            return Optional.empty();
        }
        return Optional.of(startByOwner(token));
    }

    /// Like [#start(PaymentToken)], but changes nothing if [#totalIncreaseRejection] rejects it.
    public Optional<Payment> start(PaymentToken token, @Nullable Long expectedTotal) {
        return totalIncreaseRejection(order, expectedTotal).isPresent()
                ? Optional.empty()
                : start(token);
    }

    /// Rejects a charge above what the customer was shown. The total of an order in a combined
    /// shipment can rise without any action by the customer (ADR 82).
    public static Optional<Rejection> totalIncreaseRejection(
            Order order, @Nullable Long expectedTotal) {
        return expectedTotal != null && order.total() > expectedTotal
                ? Optional.of(new Outcome.TotalIncreased(order))
                : Optional.empty();
    }

    /// Starts a payment without waiting for the customer. It succeeds if the order costs nothing,
    /// or if the provider already has the money.
    void startWithoutCard() {
        consequences().requestStep(startAttempt(PaymentToken.NONE));
    }

    /// Starts an offline payment recorded by staff. [#confirmOffline] follows in the same
    /// transaction.
    void startOffline(PaymentMethod method) {
        startAttempt(PaymentToken.NONE, method);
    }

    void confirmOffline() {
        applyAuthorization(order.total(), null, true);
    }

    private Payment startByOwner(PaymentToken token) {
        new GuestRules(order, batch).ownerPays();
        return startAttempt(token);
    }

    private Payment startAttempt(PaymentToken token) {
        return startAttempt(token, PaymentMethod.PROVIDER);
    }

    private Payment startAttempt(PaymentToken token, PaymentMethod method) {
        order.startPaying();
        return batch.payments.put(
                Payment.attempt(
                        order,
                        batch.payments.find(order),
                        token,
                        method,
                        batch.settings.mode(),
                        batch.now));
    }

    /// Applies the payment provider's response, with an optimistic concurrency check.
    ///
    /// @param paymentAtRequest the payment as it was when the provider was called
    /// @return false if the response is stale and was ignored, because the payment's status or
    ///   attempt has changed
    public boolean applyResponse(Payment paymentAtRequest, ProviderResponse response) {
        var payment = Objects.requireNonNull(batch.payments.find(order));
        if (!payment.isSameAttemptAs(paymentAtRequest)) {
            return false;
        }
        var now = batch.now;
        switch (response) {
            case Authorized(var reference) ->
                    applyAuthorization(payment.amount(), reference, false);
            case AutoCaptured(var reference) ->
                    applyAuthorization(payment.amount(), reference, true);
            case Declined(var reason) -> declined(payment, reason);
            case Rejected(var reason) -> declined(payment, reason);
            case AmountMismatch _ -> {
                order.grace().setCustomerAtProvider(false);
                consequences().endUnpaid(CancelReason.AMOUNT_MISMATCH, AmountMismatch.REASON);
            }
            case NotProcessed(var reason) -> {
                if (response.equals(NotProcessed.RATE_LIMITED)) {
                    order.grace().setCustomerAtProvider(true);
                }
                turnedAway(payment);
                failed(payment, reason);
            }
            case ActionRequired _ -> {
                order.grace().setCustomerAtProvider(true);
                failed(payment, "the customer has to act at the provider's page");
            }
            case AwaitingStockCommit _ -> scheduleResend(payment);
            case Captured _ -> consequences().paid(payment);
            case CaptureRejected(var reason) ->
                    consequences().endUnpaid(CancelReason.OVERDUE, reason);
            case Voided _ when payment.isOffline() ->
                    batch.payments.put(payment.earlierAttemptClosed(now));
            case Voided _ -> {
                batch.payments.put(payment.voided(now));
                order.revision().touch();
            }
            case DuplicatePaymentFound(var amount, var isUnrefunded) -> {
                recordDuplicatePayment(amount, isUnrefunded);
                batch.payments.put(payment.earlierAttemptClosed(now));
            }
            case RefundDue(var amount) -> consequences().refundEndedOrder(payment, amount);
            case RefundRejected(var reason) -> {
                var delay = batch.settings.payments().refundRetryDelay();
                batch.payments.put(payment.refundRejected(delay, reason, now));
            }
            case Unknown unknown -> scheduleRetry(payment, unknown);
        }
        return true;
    }

    /// Applies the provider's record of the payment, which was looked up after a webhook.
    ///
    /// @return false if the record cannot be applied yet, so the provider must retry its webhook
    public boolean applyProviderRecord(Intent intent) {
        var payment = batch.payments.find(order);
        if (payment != null && payment.isOffline() && order.status() != OrderStatus.NOTPAYED) {
            return reverseDuplicatePayment(payment, intent);
        }
        boolean hasEnded =
                order.status() == OrderStatus.TIMEOUT || order.status() == OrderStatus.CANCELLED;
        return !hasEnded
                || intent.status() != IntentStatus.CAPTURED
                || applyAuthorization(intent.amount(), intent.reference(), true);
    }

    /// Starts to void or refund a duplicate online payment for an order paid at pick-up or by bank
    /// transfer.
    ///
    /// @return false if a provider request is in flight, which may have missed this payment
    private boolean reverseDuplicatePayment(Payment offline, Intent intent) {
        if (intent.status() == IntentStatus.CAPTURED || intent.refunded() > 0) {
            recordDuplicatePayment(intent.amount(), intent.providerBalance() > 0);
        }
        if (intent.providerBalance() == 0) {
            return true;
        }
        if (offline.dueAt() != null) {
            return false;
        }
        var leased =
                offline.withReferenceIfAbsent(intent.reference()).closingEarlierAttempt(batch.now);
        batch.requestedPaymentSteps.put(order.id(), batch.payments.put(leased));
        return true;
    }

    private void recordDuplicatePayment(long amount, boolean isUnrefunded) {
        var known = batch.duplicatePayments.find(order);
        batch.duplicatePayments.put(
                new DuplicatePayment(order.id(), amount, isUnrefunded, batch.now));
        if (!isUnrefunded && (known == null || known.isUnrefunded())) {
            order.revision().touch();
            batch.publish(OrderEvents.duplicateRefunded(order, amount, batch.now));
        }
    }

    /// Applies a confirmed authorisation or capture, before or after the deadline. A payment counts
    /// if it *began* before the deadline or in the grace period, which [#start] enforces.
    ///
    /// @return false if the confirmation cannot be applied yet, so the provider must retry its
    ///   webhook
    private boolean applyAuthorization(
            long amount, @Nullable String reference, boolean isCaptured) {
        var payment = batch.payments.find(order);
        if (payment != null && payment.status() == PaymentStatus.AUTHORIZING) {
            // The payment began in time, so it counts however late its confirmation is.
            new VatRules(order, batch).applyCurrentRate();
            batch.payments.put(
                    payment.authorized(reference, isCaptured ? batch.now : null, batch.now));
            order.grace().setCustomerAtProvider(false);
            // An offline payment has no lease whose expiry would start the timer.
            order.authorize(payment.isOffline() ? batch.resendAt() : null);
            batch.publish(OrderEvents.authorized(order));
            return true;
        }
        // From here on the order has already ended. It stays ended, and the money is returned.
        if (payment == null) {
            consequences()
                    .requestStep(
                            Payment.unsolicited(
                                    order.id(), amount, batch.settings.mode(), batch.now));
            return true;
        }
        if (payment.capturedAt() != null) {
            // This charge is already recorded, and a refund returns it.
            return true;
        }
        if (payment.status() == PaymentStatus.RETURNING) {
            // The in-flight request to void the payment may have read it before the money arrived.
            return false;
        }
        consequences().requestStep(payment.returning(null, batch.now));
        return true;
    }

    /// Starts the order's timer, which resends the authorisation event until the saga replies.
    private void scheduleResend(Payment authorized) {
        batch.payments.put(authorized.withoutLease());
        order.setDueAt(authorized.updatedAt().plus(batch.settings.times().outcomeTimeout()));
    }

    /// Schedules a retry. An authorisation without a response is a payment in progress. A lookup,
    /// or a payment that the bank is processing, is given up a minute after the time to pay. The
    /// order then ends, and money that arrives later is refunded.
    private void scheduleRetry(Payment payment, Unknown response) {
        var grace = new GraceRules(order, batch);
        var reason = response.reason();
        if (payment.status() == PaymentStatus.AUTHORIZING) {
            new DeadlineRules(order, batch).moveForClosedDays();
            if ((payment.isStatusCheckOnly() || response.equals(Unknown.PROCESSING))
                    && !grace.mayAwaitLookup()) {
                failed(payment, reason);
                return;
            }
            grace.startIfOverdue();
        }
        var retryAt = batch.now.plus(PaymentSettings.retryDelay(payment.failures()));
        batch.payments.put(payment.postponed(retryAt, reason, batch.now));
    }

    /// A customer who was on the provider's page at the deadline may retry, even if the polling job
    /// is late.
    private void declined(Payment payment, String reason) {
        if (order.deadline().isCustomerAtProvider()) {
            new GraceRules(order, batch).startIfOverdue();
        }
        order.grace().setCustomerAtProvider(false);
        if (payment.failures() > 0) {
            // The customer had to wait for this result.
            turnedAway(payment);
        }
        failed(payment, reason);
    }

    /// The final lookup is no attempt of the customer's.
    private void turnedAway(Payment payment) {
        if (!payment.isStatusCheckOnly()) {
            lostTime().turnedAway();
        }
    }

    /// Lets the customer continue or try again, or ends the order if its deadline and any grace
    /// period have passed, and no bank transfer awaits a decision.
    private void failed(Payment payment, String reason) {
        new DeadlineRules(order, batch).moveForClosedDays();
        if (!new GraceRules(order, batch).isPayable()
                && !lostTime().awaitEmail()
                && !new ExtensionRules(order, batch).awaitTransferDecision()) {
            consequences().endUnpaid(lostTime().reasonOfExpiry(), reason);
        } else {
            order.failPayment();
            batch.payments.put(payment.failed(reason, batch.now));
            new BillingRules(order, batch).repriceBox();
        }
    }

    /// Requests the capture once the stock is committed; `PaymentSteps.capture` executes it after
    /// the commit. Idempotent: a duplicate outcome finds the payment already CAPTURING.
    void requestCapture() {
        var payment = batch.payments.find(order);
        if (payment != null && payment.status() == PaymentStatus.AUTHORIZED) {
            consequences().requestStep(payment.capturing(batch.now));
        }
    }

    /// Marks the order as paid when the database transaction that recorded its capture was lost.
    void recordMissedCapture(Intent intent) {
        var payment =
                order.status() == OrderStatus.NOTPAYED
                        ? startAttempt(PaymentToken.NONE)
                        : Objects.requireNonNull(batch.payments.find(order));
        consequences().paid(payment.withReferenceIfAbsent(intent.reference()));
    }

    /// Starts to void or refund an ended order's payment that only the provider has recorded.
    void voidOrRefundUnrecorded(Intent intent) {
        var payment = batch.payments.find(order);
        if (payment == null) {
            consequences()
                    .requestStep(
                            Payment.unsolicited(
                                            order.id(),
                                            intent.amount(),
                                            batch.settings.mode(),
                                            batch.now)
                                    .withReferenceIfAbsent(intent.reference()));
        } else if (payment.isOffline()) {
            reverseDuplicatePayment(payment, intent);
        } else if (payment.capturedAt() == null) {
            consequences()
                    .requestStep(
                            payment.withReferenceIfAbsent(intent.reference())
                                    .returning(null, batch.now));
        }
    }

    private LostTimeRules lostTime() {
        return new LostTimeRules(order, batch);
    }

    private ConsequenceRules consequences() {
        return new ConsequenceRules(order, batch);
    }
}
