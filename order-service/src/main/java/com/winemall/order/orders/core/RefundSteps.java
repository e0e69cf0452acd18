package com.winemall.order.orders.core;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.PaymentProvider.Dispute;
import com.winemall.order.orders.core.PaymentProvider.InDoubt;
import com.winemall.order.orders.core.PaymentProvider.Intent;
import com.winemall.order.orders.core.PaymentProvider.NotKnown;
import com.winemall.order.orders.core.PaymentProvider.RefundAnswer;
import com.winemall.order.orders.core.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.PaymentProvider.Refunded;
import com.winemall.order.orders.core.PaymentProvider.Unknown;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// Makes the calls to the provider for a refund; [RefundRules#answered] applies their answer. The
/// payment is looked up first, and the refund is requested only if the provider does not have it
/// yet. A repeated call therefore never pays twice, even after the provider has forgotten its
/// idempotency key.
///
/// @param disputes stores the reported disputes of an order, and returns all that are known
public record RefundSteps(
        PaymentProvider provider,
        PaymentMode mode,
        BiFunction<OrderId, List<Dispute>, List<Dispute>> disputes) {

    static final String MAY_BE_PAID =
            "the provider has made a refund that the shop has no record of: if that is this one, record it as paid, and otherwise try again";

    /// @param ofOrder all refunds of the order
    /// @param isInDoubt whether the order is in doubt, in which case no new refund is requested
    public RefundAnswer next(
            Refund refund, Payment payment, Collection<Refund> ofOrder, boolean isInDoubt) {
        if (payment.isFromTrialBefore(mode)) {
            return new Refunded();
        }
        return switch (provider.find(payment.charge())) {
            case Intent intent -> {
                var disputed = disputes.apply(refund.orderId(), intent.disputes());
                var charge = payment.charge().withReference(intent.reference());
                yield refund.answerIn(intent, disputed)
                        .or(() -> whyNotNow(refund, intent, ofOrder, isInDoubt))
                        .orElseGet(() -> provider.refund(charge, refund.request(intent)));
            }
            // The shop has changed its keys or its provider since the order was paid.
            case NotKnown _ ->
                    refund.state() == RefundState.REFUNDED
                            ? new Refunded()
                            : new RefundFailed("the provider does not know the payment");
            case Unknown unknown -> unknown;
        };
    }

    private static Optional<RefundAnswer> whyNotNow(
            Refund refund, Intent intent, Collection<Refund> ofOrder, boolean isInDoubt) {
        if (refund.mayBePaidAlready(intent, ofOrder)) {
            return Optional.of(new RefundFailed(MAY_BE_PAID));
        }
        return isInDoubt ? Optional.of(new InDoubt()) : Optional.empty();
    }
}
