package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The port to a payment provider. Operations are idempotent: a retry with the same key gets the
/// same response. An operation whose result is uncertain returns [Unknown]. Adapters must be
/// thread-safe.
///
/// Some providers authorise first and capture later. Others capture automatically and return
/// [AutoCaptured], so there is nothing to capture and only a refund can reverse the payment.
///
/// Amounts are in ISO 4217 minor units. An adapter converts them if its provider uses other units.
public interface PaymentProvider {

    /// Returns false in a shop that has no payment provider yet. No payment may begin there.
    default boolean isConfigured() {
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
    /// @param returnTo the return URL, which receives the token for [#authorize] as `paymentKey`
    BeginResponse begin(Charge charge, URI returnTo);

    /// Creates the provider's record of an attempt, for providers that choose the id themselves.
    /// The caller stores that id before it calls [#authorize], so no money is ever reserved under
    /// an id that is lost. The record of an earlier attempt is either reused or closed.
    default OpenResponse open(Charge charge, PaymentToken token) {
        return new Opened(charge.reference());
    }

    /// Confirms a payment. The amount comes from the order, never from the customer's browser.
    Authorization authorize(Charge charge, PaymentToken token);

    /// Captures an authorised payment.
    Capture capture(Charge charge);

    /// Voids any authorisation and closes the intent, so that a late authorisation is rejected.
    VoidResponse voidAuthorization(Charge charge);

    /// Refunds captured money. The caller has checked with [#find] that the provider has no refund
    /// with the request's name yet.
    ///
    /// @param charge the charge, with the reference from the [Intent]
    RefundResponse refund(Charge charge, RefundRequest request);

    IntentLookup find(Charge charge);

    /// Looks up a captured payment's card fingerprint or PayPal payer ID, never the card number.
    default CardLookup cardOf(Charge charge) {
        return new CardFound(null);
    }

    /// Returns one page of the provider's records that changed in a period, in any order.
    ///
    /// @param until the end of the period, exclusive
    /// @param cursor the pagination cursor from the previous page; null for the first
    /// @throws LedgerUnavailableException if the provider does not respond
    LedgerPage ledger(Instant from, Instant until, @Nullable String cursor);

    /// Verifies a webhook, and returns which payment it is about. The caller does not rely on the
    /// state in the webhook, but fetches it from the provider.
    ///
    /// @param headers the request headers, with lower-case names
    ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body);

    /// @param disputed the orders with a dispute that may have been opened or changed in the period
    /// @param next the next page's cursor; null on the last page
    record LedgerPage(List<LedgerEntry> entries, Set<OrderId> disputed, @Nullable String next) {}

    /// @param refunded the refunded part of the captured amount, in minor units
    /// @param reference the provider's own id of the payment, if [#find] cannot do without it
    @RecordBuilder
    record LedgerEntry(
            OrderId orderId,
            IntentStatus status,
            long amount,
            long refunded,
            PaymentMode mode,
            @Nullable String reference)
            implements PaymentProviderLedgerEntryBuilder.With {

        public LedgerEntry(
                OrderId orderId,
                IntentStatus status,
                long amount,
                long refunded,
                PaymentMode mode) {
            this(orderId, status, amount, refunded, mode, null);
        }
    }

    /// @param name the refund's name, which the provider stores and a retry reuses
    /// @param refundableAmount the refundable balance before this refund, in minor units; some
    ///   providers reject the refund if it has changed
    record RefundRequest(String name, long amount, long refundableAmount) {}

    sealed interface BeginResponse {}

    sealed interface OpenResponse {}

    sealed interface ProviderResponse {}

    sealed interface Authorization extends ProviderResponse {}

    sealed interface Capture extends ProviderResponse {}

    sealed interface VoidResponse {}

    sealed interface RefundResponse {}

    sealed interface IntentLookup {}

    sealed interface ProviderWebhook {}

    sealed interface CardLookup {}

    /// @param fingerprint the card fingerprint or PayPal payer ID; null if the payment has neither
    record CardFound(@Nullable String fingerprint) implements CardLookup {}

    /// The hosted payment page that the customer is redirected to.
    ///
    /// @param url the provider's page, or `/pay/{id}` if its window needs a script of its own
    /// @param parameters the parameters for that script
    record PaymentPage(URI url, Map<String, String> parameters) implements BeginResponse {}

    /// @param reference the provider's own id of the payment; null if it has none yet
    record Opened(@Nullable String reference) implements OpenResponse {}

    /// The customer has returned from the provider's page, and the reused record has the result.
    record Decided(Authorization result) implements OpenResponse {}

    /// @param reference the provider's own id of the payment
    record Authorized(@Nullable String reference) implements Authorization {}

    /// The provider authorised and captured the payment in one step (automatic capture).
    ///
    /// @param reference the provider's own id of the payment
    record AutoCaptured(@Nullable String reference) implements Authorization {}

    /// The provider declined the card, and confirmed that it took no money.
    record Declined(String reason) implements Authorization {}

    /// The provider's payment does not count for the order, for example because it is a test
    /// payment in a live shop, or was closed. Any money that the provider still has is returned
    /// when the order ends.
    record Rejected(String reason) implements Authorization {}

    /// The provider captured another amount than the order's total, usually because the order
    /// changed while the customer was at the bank. The intent cannot be paid again, so the order
    /// ends and the money is refunded.
    record AmountMismatch() implements Authorization {

        public static final String REASON = "another amount was paid";
    }

    /// The customer has to complete a step at the provider's page, and then pay again. Only an
    /// immediate payment method moves money before that.
    record ActionRequired(URI url) implements Authorization {}

    /// The request had no effect: the provider was unreachable or reported itself unavailable. This
    /// says nothing about earlier requests, or about what the customer did in the provider's
    /// window.
    record NotProcessed(String reason) implements Authorization, BeginResponse, OpenResponse {

        /// The provider is up, but other payments have used its rate limit.
        public static final NotProcessed RATE_LIMITED = new NotProcessed("rate limited");
    }

    /// The lease of an authorised payment has expired before the saga committed the stock.
    record AwaitingStockCommit() implements ProviderResponse {}

    record Captured() implements Capture {}

    /// The authorisation is no longer valid.
    record CaptureRejected(String reason) implements Capture {}

    /// The authorisation, if there was one, is voided, and the intent is closed.
    record Voided() implements VoidResponse, ProviderResponse {}

    /// The money was captured before and has to be refunded.
    record AlreadyCaptured() implements VoidResponse {}

    /// The money of an order that has ended was captured, and a refund has to return it.
    record RefundDue(long amount) implements ProviderResponse {}

    /// The provider has charged an order that was paid at pick-up or by transfer.
    ///
    /// @param isUnrefunded whether it cannot refund that money; otherwise it has accepted the
    ///   refund
    record DuplicatePaymentFound(long amount, boolean isUnrefunded) implements ProviderResponse {}

    record Refunded() implements RefundResponse {}

    /// The provider has accepted the refund. It may still fail.
    record RefundPending() implements RefundResponse {}

    /// A retryable refund failure. Providers count the attempts.
    record RefundRejected(String reason) implements RefundResponse, ProviderResponse {}

    /// A permanent refund failure.
    record RefundFailed(String reason) implements RefundResponse {}

    /// The payment is disputed, so a refund and a chargeback could pay the customer twice.
    record Disputed() implements RefundResponse {}

    /// No request was sent to the provider, because the order is in doubt.
    record InDoubt() implements RefundResponse {}

    /// The payment was charged back.
    record ChargedBack() implements RefundResponse {}

    /// The provider's state of an intent.
    ///
    /// @param attempt the last authorisation attempt that it received; 0 if it does not report one
    /// @param reference the provider's own id of the payment
    /// @param refunded the refunded part of the captured amount, in minor units
    /// @param refunds the refund results, keyed by request name
    record Intent(
            IntentStatus status,
            int attempt,
            @Nullable String reference,
            long amount,
            long refunded,
            PaymentMode mode,
            Map<String, RefundResponse> refunds,
            List<Dispute> disputes)
            implements IntentLookup {

        /// Returns what this intent means for an attempt to pay. Returns empty if the intent has no
        /// money, or has only reserved money of another amount or currency.
        ///
        /// @param expected the shop's payment mode
        public Optional<Authorization> authorizationFor(Charge charge, PaymentMode expected) {
            if (status == IntentStatus.NONE) {
                return Optional.empty();
            }
            if (status == IntentStatus.RETURNED) {
                return Optional.of(new Rejected("the payment was closed"));
            }
            if (mode.test() != expected.test()) {
                return Optional.of(
                        new Rejected(
                                mode.test()
                                        ? "this shop takes no test payments"
                                        : "this shop is in trial mode, and takes test payments only"));
            }
            boolean isSameCurrency = mode.currency().equals(expected.currency());
            boolean isSameAmount = amount == charge.amount();
            if (status == IntentStatus.AUTHORIZED) {
                return isSameCurrency && isSameAmount
                        ? Optional.of(new Authorized(reference))
                        : Optional.empty();
            }
            if (!isSameCurrency) {
                return Optional.of(new Rejected("another currency was paid"));
            }
            return Optional.of(isSameAmount ? new AutoCaptured(reference) : new AmountMismatch());
        }

        /// Returns the amount that is authorised, or captured and not refunded, in minor units.
        public long providerBalance() {
            return status == IntentStatus.AUTHORIZED || status == IntentStatus.CAPTURED
                    ? amount - refunded
                    : 0;
        }

        public LedgerEntry entry(OrderId order) {
            return new LedgerEntry(order, status, amount, refunded, mode);
        }
    }

    /// A payment dispute that a customer has raised with their bank.
    ///
    /// @param id the provider's dispute ID, unique within the payment
    /// @param status the dispute status. `LOST` means a chargeback, and `CLOSED` that the shop
    ///   keeps the payment
    /// @param amount the disputed amount, in minor units of the shop's currency
    /// @param reason the reason reported by the provider
    /// @param respondBy the deadline for submitting evidence, if the provider sets one
    /// @param openedAt when the dispute was opened
    /// @param refundable whether the provider still accepts refunds, as during an inquiry.
    ///   Refunding the disputed amount then prevents a chargeback
    @RecordBuilder
    record Dispute(
            String id,
            DisputeStatus status,
            long amount,
            String reason,
            @Nullable Instant respondBy,
            Instant openedAt,
            boolean refundable)
            implements PaymentProviderDisputeBuilder.With {

        /// Creates a dispute of a provider that has no inquiries.
        public Dispute(
                String id,
                DisputeStatus status,
                long amount,
                String reason,
                @Nullable Instant respondBy,
                Instant openedAt) {
            this(id, status, amount, reason, respondBy, openedAt, false);
        }

        public Dispute with(DisputeStatus next, Instant opened) {
            return with().status(next).openedAt(opened).build();
        }

        /// Returns whether a refund and a chargeback could pay the customer twice.
        public boolean blocksRefunds() {
            return status == DisputeStatus.OPEN && !refundable;
        }

        /// Generates a dispute ID, for providers that do not assign one.
        ///
        /// @param index the zero-based index among the payment's disputes
        public static String idAt(int index) {
            return "dispute-" + (index + 1);
        }
    }

    enum DisputeStatus {
        OPEN,
        /// The payment was charged back.
        LOST,
        /// The shop keeps the money.
        CLOSED
    }

    record IntentNotFound() implements IntentLookup {}

    /// The response was missing or unexpected, so the operation may have succeeded.
    record Unknown(String reason)
            implements Authorization,
                    Capture,
                    VoidResponse,
                    RefundResponse,
                    IntentLookup,
                    ProviderResponse,
                    ProviderWebhook,
                    CardLookup {

        /// The provider has responded, but is itself waiting for the bank, which can take days.
        public static final Unknown PROCESSING = new Unknown("processing");
    }

    /// @param approved the token of a payment that the customer has approved at the provider's
    ///   page, and that this service still has to confirm; null if the webhook is about something
    ///   else
    record PaymentUpdated(OrderId orderId, @Nullable PaymentToken approved)
            implements ProviderWebhook {}

    /// A payment is disputed. The provider's record of the payment may not list the dispute.
    record DisputeOpened(OrderId orderId) implements ProviderWebhook {}

    /// The webhook is not about a payment of this shop, or reports a change that needs no action.
    record Irrelevant() implements ProviderWebhook {}

    /// The signature is valid, but the body has no known format, so the endpoint is set up wrongly.
    record Unreadable() implements ProviderWebhook {}

    record BadSignature() implements ProviderWebhook {}

    /// The status of an [Intent].
    enum IntentStatus {
        NONE,
        AUTHORIZED,
        CAPTURED,
        /// The payment was voided or refunded, and the intent is closed.
        RETURNED
    }

    class LedgerUnavailableException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final boolean isKeyRejected;

        public LedgerUnavailableException(String reason) {
            this(reason, false);
        }

        public LedgerUnavailableException(String reason, boolean isKeyRejected) {
            super(reason);
            this.isKeyRejected = isKeyRejected;
        }

        /// Returns true if the provider rejected the shop's API key.
        public boolean isKeyRejected() {
            return isKeyRejected;
        }
    }
}
