package com.winemall.order.orders.core;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.PaymentProvider.Dispute;
import com.winemall.order.orders.core.PaymentProvider.Intent;
import com.winemall.order.orders.core.PaymentProvider.NotKnown;
import com.winemall.order.orders.core.PaymentProvider.RefundAnswer;
import com.winemall.order.orders.core.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.PaymentProvider.Refunded;
import com.winemall.order.orders.core.PaymentProvider.Unknown;
import java.util.List;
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

    public RefundAnswer next(Refund refund, Payment payment) {
        if (payment.isFromTrialBefore(mode)) {
            return new Refunded();
        }
        return switch (provider.find(payment.charge())) {
            case Intent intent -> {
                var disputed = disputes.apply(refund.orderId(), intent.disputes());
                var charge = payment.charge().withReference(intent.reference());
                yield refund.answerIn(intent, disputed)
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
}
