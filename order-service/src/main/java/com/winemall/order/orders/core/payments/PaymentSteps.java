package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.provider.Charge;
import com.winemall.order.orders.core.provider.PaymentMode;
import com.winemall.order.orders.core.provider.PaymentProvider;
import com.winemall.order.orders.core.provider.PaymentProvider.AlreadyCaptured;
import com.winemall.order.orders.core.provider.PaymentProvider.Answer;
import com.winemall.order.orders.core.provider.PaymentProvider.Authorization;
import com.winemall.order.orders.core.provider.PaymentProvider.Authorized;
import com.winemall.order.orders.core.provider.PaymentProvider.Captured;
import com.winemall.order.orders.core.provider.PaymentProvider.Declined;
import com.winemall.order.orders.core.provider.PaymentProvider.Intent;
import com.winemall.order.orders.core.provider.PaymentProvider.Money;
import com.winemall.order.orders.core.provider.PaymentProvider.NotDone;
import com.winemall.order.orders.core.provider.PaymentProvider.NotKnown;
import com.winemall.order.orders.core.provider.PaymentProvider.Opened;
import com.winemall.order.orders.core.provider.PaymentProvider.PaidTwice;
import com.winemall.order.orders.core.provider.PaymentProvider.RefundAnswer;
import com.winemall.order.orders.core.provider.PaymentProvider.RefundDue;
import com.winemall.order.orders.core.provider.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.provider.PaymentProvider.RefundRequest;
import com.winemall.order.orders.core.provider.PaymentProvider.Refunded;
import com.winemall.order.orders.core.provider.PaymentProvider.Released;
import com.winemall.order.orders.core.provider.PaymentProvider.StockPending;
import com.winemall.order.orders.core.provider.PaymentProvider.Unknown;
import com.winemall.order.orders.core.provider.PaymentToken;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the provider requests for each payment step. They block and run outside any transaction;
/// `PaymentRules.applyAnswer` then applies the response. Idempotency keys make retries safe.
public record PaymentSteps(
        PaymentProvider provider, Attempts payments, PaymentMode mode, InstantSource clock) {

    /// Authorises a payment that has just started.
    public Authorization pay(Payment payment) {
        var answer = authorize(payment);
        return answer instanceof Unknown ? recover(payment) : answer;
    }

    private Authorization authorize(Payment payment) {
        var token = Objects.requireNonNull(payment.token());
        return switch (provider.open(payment.charge())) {
            case Opened(var reference) ->
                    confirm(payment, payment.charge().withReference(reference), token);
            case NotDone notDone -> notDone;
        };
    }

    private Authorization confirm(Payment payment, Charge charge, PaymentToken token) {
        if (!charge.equals(payment.charge()) && !payments.rememberReference(charge)) {
            return new NotDone("another instance has ended this attempt");
        }
        var answer = provider.authorize(charge, token);
        return answer instanceof Declined declined && charge.attempt() > 1
                ? declinedUnlessPaid(charge, declined)
                : answer;
    }

    /// Checks whether the order is paid although this attempt was declined. An earlier attempt may
    /// have succeeded after this service abandoned it, and the provider then declines any further
    /// payment for the order.
    private Authorization declinedUnlessPaid(Charge charge, Declined declined) {
        return switch (provider.find(charge)) {
            case Intent intent -> intent.answerTo(charge, mode).orElse(declined);
            case NotKnown _ -> declined;
            case Unknown unknown -> unknown;
        };
    }

    /// Takes the next step of a payment that is due. An order that costs nothing goes through the
    /// same steps, but the provider is not called.
    public Answer next(Payment payment) {
        if (payment.isOffline()) {
            return closeEarlierAttempt(payment);
        }
        return switch (payment.status()) {
            case AUTHORIZING -> payment.isFree() ? new Authorized(null) : recover(payment);
            case AUTHORIZED -> new StockPending();
            case CAPTURING -> capture(payment);
            case RETURNING -> giveBack(payment);
            case FAILED, CAPTURED, RETURNED ->
                    throw new IllegalStateException(
                            payment.orderId() + " has no next step in " + payment.status());
        };
    }

    /// An attempt treated as failed may still have been authorised or captured (ADR 87).
    private Answer closeEarlierAttempt(Payment offline) {
        if (offline.isFromTrialBefore(mode)) {
            return new Released();
        }
        return release(offline, intent -> refundSecondPayment(offline, intent));
    }

    /// The money was never revenue, so the order gets no refund of its own. It stays at the
    /// provider if it is disputed or cannot be refunded.
    private Answer refundSecondPayment(Payment offline, Intent intent) {
        var name = "paid-twice-" + offline.attempt();
        long left = intent.atProvider();
        var made = intent.refunds().get(name);
        if (left == 0 || made != null || !intent.disputes().isEmpty()) {
            return new PaidTwice(intent.amount(), left > 0 && !isAccepted(made));
        }
        var answer =
                provider.refund(
                        offline.charge().withReference(intent.reference()),
                        new RefundRequest(name, left, left));
        return answer instanceof Answer tryAgain
                ? tryAgain
                : new PaidTwice(intent.amount(), !isAccepted(answer));
    }

    private static boolean isAccepted(@Nullable RefundAnswer answer) {
        return answer instanceof Refunded || answer instanceof RefundPending;
    }

    /// Recovers the result of an authorisation whose response was lost.
    private Authorization recover(Payment asked) {
        // Reload the payment, because the earlier request may have stored the provider's reference.
        var payment = payments.find(asked.orderId()).filter(asked::isSameAttemptAs).orElse(asked);
        return switch (provider.find(payment.charge())) {
            case Intent intent ->
                    intent.answerTo(payment.charge(), mode)
                            .orElseGet(() -> notTaken(payment, intent));
            case NotKnown _ -> authorizeAgain(payment);
            case Unknown unknown -> unknown;
        };
    }

    private Authorization notTaken(Payment payment, Intent intent) {
        return intent.money() == Money.NONE && intent.attempt() >= payment.attempt()
                ? new Declined("the card was declined")
                : authorizeAgain(payment);
    }

    /// Retries the authorisation with the same idempotency key, so the provider deduplicates a
    /// delayed original. The original may still succeed after the retry returns [NotDone]. The next
    /// attempt then finds that authorisation, or it is voided when the order ends.
    private Authorization authorizeAgain(Payment payment) {
        return !payment.isLookup() && clock.instant().isBefore(payment.authorizeUntil())
                ? authorize(payment)
                : new NotDone("the deadline passed before the provider received the payment");
    }

    private Answer capture(Payment payment) {
        boolean wasChargedAtOnce = payment.capturedAt() != null;
        return wasChargedAtOnce || payment.isFree() || payment.isFromTrialBefore(mode)
                ? new Captured()
                : provider.capture(payment.charge());
    }

    private Answer giveBack(Payment payment) {
        if (payment.isFree() || payment.isFromTrialBefore(mode)) {
            return new Released();
        }
        if (payment.capturedAt() != null) {
            return new RefundDue(payment.rest());
        }
        return release(payment, intent -> new RefundDue(intent.amount()));
    }

    private Answer release(Payment payment, Function<Intent, Answer> ifCaptured) {
        return switch (provider.release(payment.charge())) {
            case Released released -> released;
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
    public interface Attempts {

        Optional<Payment> find(OrderId order);

        /// Stores the provider's id of a payment that is being authorised.
        ///
        /// @return false if that attempt is over
        boolean rememberReference(Charge charge);
    }
}
