package com.winemall.order.providers;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A discrepancy between the provider's ledger and the shop's payment records.
///
/// @param orderId the order ID
/// @param kind the discrepancy type. `UNKNOWN_HERE`: the shop has no record of the payment.
///   `MONEY_MISSING`: the provider has no funds for a paid order. `MONEY_RETURNED`: the provider
///   refunded an order that still counts as paid. `MONEY_LEFT`: the provider holds funds that it
///   should not
/// @param status the payment status in the shop; absent if the shop has no payment for the order
/// @param amount the amount recorded by the shop, in minor units of the shop's currency
/// @param providerStatus the payment status at the provider
/// @param providerAmount the amount recorded by the provider, in minor units
/// @param reference the provider's payment ID
record PaymentDifference(
        OrderId orderId,
        Kind kind,
        @Nullable PaymentStatus status,
        long amount,
        IntentStatus providerStatus,
        long providerAmount,
        @Nullable String reference) {

    /// The type of discrepancy. The console says what to do about it.
    enum Kind {
        /// The provider has money for an order that we have no payment for.
        UNKNOWN_HERE,
        /// The order counts as paid, but the provider has no money for it.
        MONEY_MISSING,
        /// The provider returned money of an order that still counts as paid.
        MONEY_RETURNED,
        /// The provider has money that it should not have, or not yet.
        MONEY_LEFT,
        AMOUNT_DIFFERS,
        /// The provider has charged the customer in another currency than the shop's.
        CURRENCY_DIFFERS
    }

    /// Compares a payment with the provider's record of it.
    ///
    /// A live shop ignores test payments, and a shop in trial mode ignores real ones, because the
    /// provider's keys reach only one kind.
    ///
    /// @param providerEntry the provider's ledger entry, or null if there is none
    /// @param mode the shop's
    static Optional<PaymentDifference> between(
            OrderId orderId,
            @Nullable Payment payment,
            @Nullable LedgerEntry providerEntry,
            PaymentMode mode) {
        if (payment != null && payment.isOffline()) {
            // Any money at the provider is a second payment of this order.
            return between(orderId, null, providerEntry, mode);
        }
        if (payment != null && payment.test() != mode.test()) {
            return Optional.empty();
        }
        var entry =
                providerEntry == null || providerEntry.mode().test() != mode.test()
                        ? new LedgerEntry(orderId, IntentStatus.NONE, 0, 0, mode)
                        : providerEntry;
        boolean hasMoney =
                entry.status() == IntentStatus.AUTHORIZED
                        || entry.status() == IntentStatus.CAPTURED;
        if (payment == null) {
            return hasMoney
                    ? Optional.of(difference(Kind.UNKNOWN_HERE, null, entry))
                    : Optional.empty();
        }
        if (hasMoney && !entry.mode().equals(mode)) {
            return Optional.of(difference(Kind.CURRENCY_DIFFERS, payment, entry));
        }
        return agree(payment, entry)
                ? Optional.empty()
                : Optional.of(difference(kind(payment, entry), payment, entry));
    }

    private static PaymentDifference difference(
            Kind kind, @Nullable Payment payment, LedgerEntry entry) {
        return new PaymentDifference(
                entry.orderId(),
                kind,
                payment == null ? null : payment.status(),
                payment == null ? 0 : payment.amount(),
                entry.status(),
                entry.amount(),
                entry.reference());
    }

    /// Returns whether both records agree. It allows for steps that the provider has taken and that
    /// this service has not stored yet.
    private static boolean agree(Payment payment, LedgerEntry entry) {
        var intentStatus = entry.status();
        boolean sameAmount = entry.amount() == payment.amount();
        return switch (payment.status()) {
            // The request to the provider is still in progress.
            case AUTHORIZING, RETURNING -> true;
            // An abandoned authorisation may have arrived late; it is released when the order
            // ends.
            case FAILED ->
                    intentStatus == IntentStatus.NONE || intentStatus == IntentStatus.AUTHORIZED;
            case AUTHORIZED ->
                    sameAmount
                            && intentStatus
                                    == (payment.capturedAt() == null
                                            ? IntentStatus.AUTHORIZED
                                            : IntentStatus.CAPTURED);
            case CAPTURING -> sameAmount && intentStatus != IntentStatus.NONE;
            case CAPTURED -> sameAmount && capturedAlike(payment, entry);
            // If nothing was charged, some providers have no intent to close, and report no money.
            case RETURNED ->
                    intentStatus == IntentStatus.RETURNED || intentStatus == IntentStatus.NONE;
        };
    }

    /// Compares a captured payment. The provider may have refunded less than this service has,
    /// because a refund may still be pending. It reports RETURNED once everything is refunded.
    private static boolean capturedAlike(Payment payment, LedgerEntry entry) {
        return entry.refunded() <= payment.refunded()
                && (entry.status() == IntentStatus.CAPTURED
                        || (entry.status() == IntentStatus.RETURNED
                                && entry.refunded() == payment.amount()));
    }

    private static Kind kind(Payment payment, LedgerEntry entry) {
        return switch (entry.status()) {
            case NONE -> Kind.MONEY_MISSING;
            case RETURNED -> Kind.MONEY_RETURNED;
            case AUTHORIZED, CAPTURED ->
                    switch (payment.status()) {
                        case AUTHORIZING, FAILED, RETURNING, RETURNED -> Kind.MONEY_LEFT;
                        case AUTHORIZED, CAPTURING, CAPTURED ->
                                entry.amount() == payment.amount()
                                        ? kindOfSameAmount(payment, entry)
                                        : Kind.AMOUNT_DIFFERS;
                    };
        };
    }

    private static Kind kindOfSameAmount(Payment payment, LedgerEntry entry) {
        if (entry.status() == IntentStatus.AUTHORIZED) {
            return Kind.MONEY_MISSING;
        }
        return payment.capturedAt() == null ? Kind.MONEY_LEFT : Kind.MONEY_RETURNED;
    }

    @Override
    public String toString() {
        var shopSide =
                status == null
                        ? "no payment"
                        : "a payment of %d that is %s".formatted(amount, status);
        var providerSide =
                providerStatus == IntentStatus.NONE
                        ? "no money"
                        : "%d as %s".formatted(providerAmount, providerStatus);
        return "%s has %s in the shop, and the provider has %s"
                .formatted(orderId, shopSide, providerSide);
    }
}
