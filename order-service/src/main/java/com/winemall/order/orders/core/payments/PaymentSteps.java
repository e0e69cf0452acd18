package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorization;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AwaitingStockCommit;
import com.winemall.order.orders.core.payments.PaymentProvider.Captured;
import com.winemall.order.orders.core.payments.PaymentProvider.Decided;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.DuplicatePaymentFound;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Opened;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Voided;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the provider requests for each payment step. They block and run outside any transaction;
/// `PaymentRules.applyResponse` then applies the response. Idempotency keys make retries safe.
///
/// A [Charge] is one attempt to pay an order. An [Intent] (payment intent) is the provider's record
/// of all attempts. An offline payment is made at pick-up or by bank transfer.
public record PaymentSteps(
        PaymentProvider provider, StoredPayments payments, PaymentMode mode, InstantSource clock) {

    /// Authorises a payment that has just started. If the response is lost, it queries the
    /// provider.
    public Authorization authorizeOrRecover(Payment payment) {
        var response = authorize(payment);
        return response instanceof Unknown ? recover(payment) : response;
    }

    private Authorization authorize(Payment payment) {
        var token = Objects.requireNonNull(payment.token());
        return switch (provider.open(payment.charge(), token)) {
            case Opened(var reference) ->
                    sendAuthorization(payment, payment.charge().withReference(reference), token);
            case Decided(var result) -> result;
            case NotProcessed notProcessed -> notProcessed;
        };
    }

    private Authorization sendAuthorization(Payment payment, Charge charge, PaymentToken token) {
        if (!charge.equals(payment.charge()) && !payments.storeReference(charge)) {
            return new NotProcessed("another instance has ended this attempt");
        }
        var response = provider.authorize(charge, token);
        return response instanceof Declined declined && charge.attempt() > 1
                ? declinedUnlessPaid(charge, declined)
                : response;
    }

    /// Checks whether the order is paid although this attempt was declined. An earlier attempt may
    /// have succeeded after this service abandoned it, and the provider then declines any further
    /// payment for the order.
    private Authorization declinedUnlessPaid(Charge charge, Declined declined) {
        return switch (provider.find(charge)) {
            case Intent intent -> intent.authorizationFor(charge, mode).orElse(declined);
            case IntentNotFound _ -> declined;
            case Unknown unknown -> unknown;
        };
    }

    /// Takes the next step of a payment that is due. An order that costs nothing goes through the
    /// same steps, but the provider is not called.
    public ProviderResponse next(Payment payment) {
        if (payment.isOffline()) {
            // The customer may have tried a card before choosing to pay offline.
            return closeEarlierAttempt(payment);
        }
        return switch (payment.status()) {
            case AUTHORIZING -> payment.isFree() ? new Authorized(null) : recover(payment);
            case AUTHORIZED -> new AwaitingStockCommit();
            case CAPTURING -> capture(payment);
            // The order has ended, so its payment is reversed.
            case RETURNING -> voidOrRefund(payment);
            case FAILED, CAPTURED, RETURNED ->
                    throw new IllegalStateException(
                            payment.orderId() + " has no next step in " + payment.status());
        };
    }

    /// An attempt treated as failed may still have been authorised or captured (ADR 87).
    private ProviderResponse closeEarlierAttempt(Payment offline) {
        if (offline.isTestPaymentInLiveMode(mode)) {
            return new Voided();
        }
        return voidAuthorization(offline, intent -> refundDuplicatePayment(offline, intent));
    }

    /// Refunds an online payment for an order that was also paid offline. The money was never
    /// revenue, so no refund is recorded on the order. It stays at the provider if it is disputed
    /// or cannot be refunded.
    private ProviderResponse refundDuplicatePayment(Payment offline, Intent intent) {
        var name = "paid-twice-" + offline.attempt();
        long refundable = intent.providerBalance();
        var existing = intent.refunds().get(name);
        if (refundable == 0 || existing != null || !intent.disputes().isEmpty()) {
            return new DuplicatePaymentFound(
                    intent.amount(), refundable > 0 && !isAccepted(existing));
        }
        var response =
                provider.refund(
                        offline.charge().withReference(intent.reference()),
                        new RefundRequest(name, refundable, refundable));
        return response instanceof ProviderResponse retryable
                ? retryable
                : new DuplicatePaymentFound(intent.amount(), !isAccepted(response));
    }

    private static boolean isAccepted(@Nullable RefundResponse response) {
        return response instanceof Refunded || response instanceof RefundPending;
    }

    /// Recovers the result of an authorisation whose response was lost.
    private Authorization recover(Payment paymentAtRequest) {
        // Reload the payment, because the earlier request may have stored the provider's reference.
        var payment =
                payments.find(paymentAtRequest.orderId())
                        .filter(paymentAtRequest::isSameAttemptAs)
                        .orElse(paymentAtRequest);
        return switch (provider.find(payment.charge())) {
            case Intent intent ->
                    intent.authorizationFor(payment.charge(), mode)
                            .orElseGet(() -> declineOrRetry(payment, intent));
            case IntentNotFound _ -> retryAuthorization(payment);
            case Unknown unknown -> unknown;
        };
    }

    private Authorization declineOrRetry(Payment payment, Intent intent) {
        return intent.status() == IntentStatus.NONE && intent.attempt() >= payment.attempt()
                ? new Declined("the card was declined")
                : retryAuthorization(payment);
    }

    /// Retries the authorisation with the same idempotency key, so the provider deduplicates a
    /// delayed original. The original may still succeed after the retry returns [NotProcessed]. The
    /// next attempt then finds that authorisation, or it is voided when the order ends.
    private Authorization retryAuthorization(Payment payment) {
        if (payment.isStatusCheckOnly() || !clock.instant().isBefore(payment.authorizeUntil())) {
            return new NotProcessed("the deadline passed before the provider received the payment");
        }
        var response = authorize(payment);
        // The customer's browser may no longer be waiting, so only this service can retry.
        return response.equals(NotProcessed.RATE_LIMITED)
                ? new Unknown(NotProcessed.RATE_LIMITED.reason())
                : response;
    }

    private ProviderResponse capture(Payment payment) {
        boolean wasAutoCaptured = payment.capturedAt() != null;
        return wasAutoCaptured || payment.isFree() || payment.isTestPaymentInLiveMode(mode)
                ? new Captured()
                : provider.capture(payment.charge());
    }

    private ProviderResponse voidOrRefund(Payment payment) {
        if (payment.isFree() || payment.isTestPaymentInLiveMode(mode)) {
            return new Voided();
        }
        if (payment.capturedAt() != null) {
            return new RefundDue(payment.refundableAmount());
        }
        return voidAuthorization(payment, intent -> new RefundDue(intent.amount()));
    }

    private ProviderResponse voidAuthorization(
            Payment payment, Function<Intent, ProviderResponse> ifCaptured) {
        return switch (provider.voidAuthorization(payment.charge())) {
            case Voided voided -> voided;
            // This service did not know of the capture, so it looks up the amount, which may differ
            // from the order's.
            case AlreadyCaptured _ ->
                    provider.find(payment.charge()) instanceof Intent intent
                            ? ifCaptured.apply(intent)
                            : new Unknown("captured, and cannot be looked up now");
            case Unknown unknown -> unknown;
        };
    }

    /// Reads and updates stored payments outside any transaction.
    public interface StoredPayments {

        Optional<Payment> find(OrderId order);

        /// Stores the provider's id of a payment that is being authorised.
        ///
        /// @return false if that attempt is over
        boolean storeReference(Charge charge);
    }
}
