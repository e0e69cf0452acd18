package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A payment provider. It recognises a repeated call by its key and repeats the answer.
///
/// Some providers reserve the money first and take it when it is captured. Others charge at once
/// and answer [Charged]: there is then nothing to capture, and only a refund returns the money.
///
/// Amounts are in minor units by ISO 4217; an adapter converts them if its provider counts
/// otherwise.
public interface PaymentProvider {

    /// Returns false in a shop that has no payment provider yet. No payment may begin there.
    default boolean isSetUp() {
        return true;
    }

    /// Returns false if it is known that the provider cannot charge amounts of this currency.
    ///
    /// @param currency its ISO 4217 code
    default boolean canCharge(String currency) {
        return true;
    }

    /// Begins a payment. No money moves until [#authorize].
    ///
    /// @param returnTo where the browser comes back to, with the token for [#authorize] as
    ///   `paymentKey`
    Begun begin(Charge charge, URI returnTo);

    /// Creates the provider's record of an attempt, for providers that choose the id themselves.
    /// The caller stores that id before it calls [#authorize], so no money is ever reserved under
    /// an id that is lost. The record of an earlier attempt is either reused or closed.
    default Opening open(Charge charge) {
        return new Opened(charge.reference());
    }

    /// Confirms a payment. The amount comes from the order, never from the customer's browser.
    Authorization authorize(Charge charge, PaymentToken token);

    /// Takes authorised money.
    Capture capture(Charge charge);

    /// Releases authorised money, if any, and closes the intent: an authorisation that arrives
    /// later is refused.
    Release release(Charge charge);

    /// Refunds captured money. The caller has checked with [#find] that the provider has no refund
    /// with the request's name yet.
    ///
    /// @param charge with the reference of the [Intent]
    RefundAnswer refund(Charge charge, RefundRequest request);

    Found find(Charge charge);

    /// Identifies the card of a payment that is captured, without its number.
    default CardLookup cardOf(Charge charge) {
        return new CardFound(null);
    }

    /// Returns one page of the provider's records that changed in a period, in any order.
    ///
    /// @param until exclusive
    /// @param cursor of the previous page; null for the first
    /// @throws LedgerUnavailable if the provider does not answer
    LedgerPage ledger(Instant from, Instant until, @Nullable String cursor);

    /// Verifies a webhook, and returns which payment it is about. The caller does not rely on the
    /// state in the webhook, but asks the provider for it.
    ///
    /// @param headers their names in lower case
    Notice read(Map<String, String> headers, byte[] body);

    /// @param next null on the last page
    record LedgerPage(List<LedgerEntry> entries, @Nullable String next) {}

    /// @param refunded of a captured amount
    /// @param reference the provider's own id of the payment, if [#find] cannot do without it
    record LedgerEntry(
            OrderId orderId,
            Money money,
            long amount,
            long refunded,
            PaymentMode mode,
            @Nullable String reference) {

        public LedgerEntry(
                OrderId orderId, Money money, long amount, long refunded, PaymentMode mode) {
            this(orderId, money, amount, refunded, mode, null);
        }

        public LedgerEntry withReference(@Nullable String known) {
            return new LedgerEntry(orderId, money, amount, refunded, mode, known);
        }
    }

    /// @param name kept with the refund at the provider; a repeated call has the same one
    /// @param left the amount that was not refunded before this refund; some providers refuse the
    ///   refund if that amount has changed
    record RefundRequest(String name, long amount, long left) {}

    sealed interface Begun {}

    sealed interface Opening {}

    sealed interface Answer {}

    sealed interface Authorization extends Answer {}

    sealed interface Capture extends Answer {}

    sealed interface Release {}

    sealed interface RefundAnswer {}

    sealed interface Found {}

    sealed interface Notice {}

    sealed interface CardLookup {}

    /// @param fingerprint the same for all payments with one card; null if the provider has none,
    ///   or the customer paid in another way
    record CardFound(@Nullable String fingerprint) implements CardLookup {}

    /// Where the customer's browser goes to pay.
    ///
    /// @param url the provider's page, or `/pay/{id}` if its window needs a script of its own
    /// @param parameters for that script
    record PaymentPage(URI url, Map<String, String> parameters) implements Begun {}

    /// @param reference the provider's own id of the payment; null if it has none yet
    record Opened(@Nullable String reference) implements Opening {}

    /// @param reference the provider's own id of the payment
    record Authorized(@Nullable String reference) implements Authorization {}

    /// The provider has charged the customer at once, so there is nothing to capture.
    ///
    /// @param reference the provider's own id of the payment
    record Charged(@Nullable String reference) implements Authorization {}

    /// The provider declined the card, and has said that it took no money.
    record Declined(String reason) implements Authorization {}

    /// The provider took money that does not count for the order, because the amount or the
    /// [PaymentMode] differs, or the payment was closed. Any money that the provider still has is
    /// returned when the order ends.
    record Rejected(String reason) implements Authorization {}

    /// The customer has to complete a step at the provider's page, and then pay again. No money
    /// moves until then.
    record ActionRequired(URI url) implements Authorization {}

    /// This call has done nothing: the provider was not reached, or said that it is unavailable. It
    /// says nothing about earlier calls, or about what the customer did in the provider's window.
    record NotDone(String reason) implements Authorization, Begun, Opening {}

    record Captured() implements Capture {}

    /// There is no authorised money any more.
    record CaptureRefused(String reason) implements Capture {}

    record Released() implements Release, Answer {}

    /// The money was captured before and has to be refunded.
    record AlreadyCaptured() implements Release {}

    /// The money of an order that has ended was captured, and a refund has to return it.
    record RefundDue(long amount) implements Answer {}

    /// The provider has charged an order that was paid at pick-up or by transfer.
    ///
    /// @param isLeft whether it cannot refund that money; otherwise it has accepted the refund
    record PaidTwice(long amount, boolean isLeft) implements Answer {}

    record Refunded() implements RefundAnswer {}

    /// The provider has accepted the refund. It may still fail.
    record RefundPending() implements RefundAnswer {}

    /// Nothing was refunded; another attempt may succeed. Providers count the attempts.
    record RefundRefused(String reason) implements RefundAnswer, Answer {}

    /// Nothing was refunded, and another attempt would fail, too.
    record RefundFailed(String reason) implements RefundAnswer {}

    /// The bank may take the money back, so a refund could pay the customer twice.
    record Disputed() implements RefundAnswer {}

    /// The provider was not asked, because the order is in doubt.
    record InDoubt() implements RefundAnswer {}

    /// The bank has taken the money back.
    record ChargedBack() implements RefundAnswer {}

    /// The provider's state of an intent.
    ///
    /// @param attempt the last authorisation attempt that it received; 0 if it does not say
    /// @param reference the provider's own id of the payment
    /// @param refunded of a captured amount
    /// @param refunds by the names of their requests
    record Intent(
            Money money,
            int attempt,
            @Nullable String reference,
            long amount,
            long refunded,
            PaymentMode mode,
            Map<String, RefundAnswer> refunds,
            List<Dispute> disputes)
            implements Found {

        /// Returns what this intent means for an attempt to pay. Returns empty if the intent has no
        /// money, or has only reserved money of another amount or currency.
        ///
        /// @param expected the shop's payment mode
        public Optional<Authorization> answerTo(Charge charge, PaymentMode expected) {
            if (money == Money.NONE) {
                return Optional.empty();
            }
            if (money == Money.RETURNED) {
                return Optional.of(new Rejected("the payment was closed"));
            }
            if (mode.test() != expected.test()) {
                return Optional.of(
                        new Rejected(
                                mode.test()
                                        ? "this shop takes no test payments"
                                        : "this shop is being tried out, and takes test payments only"));
            }
            boolean isOurs = mode.equals(expected) && amount == charge.amount();
            if (money == Money.AUTHORIZED) {
                return isOurs ? Optional.of(new Authorized(reference)) : Optional.empty();
            }
            return Optional.of(
                    isOurs ? new Charged(reference) : new Rejected("another amount was paid"));
        }

        /// Returns the amount that is reserved, or taken and not refunded.
        public long atProvider() {
            return money == Money.AUTHORIZED || money == Money.CAPTURED ? amount - refunded : 0;
        }

        public LedgerEntry entry(OrderId order) {
            return new LedgerEntry(order, money, amount, refunded, mode);
        }
    }

    /// A customer has asked the bank to take a payment back.
    ///
    /// @param id the provider's; unique for the payment
    /// @param reason in the provider's words
    /// @param respondBy the deadline for evidence; null if the provider names none
    record Dispute(
            String id,
            DisputeStatus status,
            long amount,
            String reason,
            @Nullable Instant respondBy,
            Instant openedAt) {

        public Dispute with(DisputeStatus next, Instant opened) {
            return new Dispute(id, next, amount, reason, respondBy, opened);
        }

        /// Makes up an id for a dispute, for providers that do not assign one.
        ///
        /// @param index among the payment's disputes, from 0
        public static String idAt(int index) {
            return "dispute-" + (index + 1);
        }
    }

    enum DisputeStatus {
        OPEN,
        /// The bank has taken the money back.
        LOST,
        /// The shop keeps the money.
        CLOSED
    }

    record NotKnown() implements Found {}

    /// There was no answer, or an unexpected one: the operation may have happened.
    record Unknown(String reason)
            implements Authorization,
                    Capture,
                    Release,
                    RefundAnswer,
                    Found,
                    Answer,
                    Notice,
                    CardLookup {}

    /// @param approved the token of a payment that the customer has approved at the provider's
    ///   page, and that this service still has to confirm; null if the webhook is about something
    ///   else
    record About(OrderId orderId, @Nullable PaymentToken approved) implements Notice {}

    /// A payment is disputed. The provider's record of the payment may not list the dispute.
    record DisputeOpened(OrderId orderId) implements Notice {}

    /// The webhook is not about a payment of this shop, or reports a change that needs no action.
    record Irrelevant() implements Notice {}

    record BadSignature() implements Notice {}

    enum Money {
        NONE,
        AUTHORIZED,
        CAPTURED,
        /// The money was released or refunded, and the intent is closed.
        RETURNED
    }

    class LedgerUnavailable extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final boolean isKeyRefused;

        public LedgerUnavailable(String reason) {
            this(reason, false);
        }

        public LedgerUnavailable(String reason, boolean isKeyRefused) {
            super(reason);
            this.isKeyRefused = isKeyRefused;
        }

        /// Returns true if the provider has answered, but does not accept the shop's key.
        public boolean isKeyRefused() {
            return isKeyRefused;
        }
    }
}
