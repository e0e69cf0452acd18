package com.winemall.order.orders.core.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.InDoubt;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentNotFound;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Sends the provider requests for a refund; `RefundRules.applyResponse` applies the response. It
/// looks up the payment first and skips a refund that already exists, so a retry never pays twice,
/// even after the idempotency key has expired.
///
/// @param disputes a function that stores an order's reported disputes and returns all known ones
public record RefundSteps(
        PaymentProvider provider,
        PaymentMode mode,
        BiFunction<OrderId, List<Dispute>, List<Dispute>> disputes) {

    public static final String MAY_BE_PAID =
            "the provider has made a refund that the shop has no record of: if that is this one, record it as paid, and otherwise try again";

    /// @param ofOrder the supplier of the order's current refunds
    /// @param isInDoubt whether the order differs from the provider's ledger or has an audit
    ///   finding, in which case no new refund is requested
    public RefundResponse next(
            Refund refund,
            Payment payment,
            Supplier<Collection<Refund>> ofOrder,
            boolean isInDoubt) {
        if (payment.isTestPaymentInLiveMode(mode)) {
            return new Refunded();
        }
        var before = ofOrder.get();
        return switch (provider.find(payment.charge())) {
            case Intent intent -> {
                var disputed = disputes.apply(refund.orderId(), intent.disputes());
                var charge = payment.charge().withReference(intent.reference());
                yield refund.responseFrom(intent, disputed)
                        .or(() -> unexplainedMoney(refund, intent, before, ofOrder))
                        .or(() -> isInDoubt ? Optional.of(new InDoubt()) : Optional.empty())
                        .orElseGet(() -> provider.refund(charge, refund.request(intent)));
            }
            // The shop has changed its keys or its provider since the order was paid.
            case IntentNotFound _ ->
                    refund.state() == RefundState.REFUNDED
                            ? new Refunded()
                            : new RefundFailed("the provider does not know the payment");
            case Unknown unknown -> unknown;
        };
    }

    /// The provider's record may include a refund requested concurrently with the lookup. That race
    /// should not alert staff, so the step is retried.
    ///
    /// @param before the order's refunds before the provider lookup
    /// @return empty if the shop's refunds explain all that the provider has refunded
    private static Optional<RefundResponse> unexplainedMoney(
            Refund refund,
            Intent intent,
            Collection<Refund> before,
            Supplier<Collection<Refund>> currentRefunds) {
        if (!refund.mayBePaidAlready(intent, before)) {
            return Optional.empty();
        }
        return Optional.of(
                refund.mayBePaidAlready(intent, currentRefunds.get())
                        ? new RefundFailed(MAY_BE_PAID)
                        : new Unknown("another refund of the order was made at the same time"));
    }
}
