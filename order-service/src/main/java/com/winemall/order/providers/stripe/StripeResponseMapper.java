package com.winemall.order.providers.stripe;

import com.stripe.model.Charge.PaymentMethodDetails;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Intent;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentLookup;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundFailed;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundPending;
import com.winemall.order.orders.core.payments.PaymentProvider.RefundResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Refunded;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Maps Stripe's payment records to ours.
final class StripeResponseMapper {

    /// The metadata key under which a refund stores the name of its request.
    static final String PART = "part";

    private StripeResponseMapper() {}

    /// @param intent the PaymentIntent, with its latest charge expanded
    /// @param allRefunds that charge's refunds, newest first
    static IntentLookup intent(
            PaymentIntent intent,
            List<Refund> allRefunds,
            List<com.stripe.model.Dispute> disputes) {
        var intentStatus = StripeEventParser.intentStatus(intent.getStatus()).orElse(null);
        if (intentStatus == null) {
            return intent.getStatus().equals("processing")
                    ? Unknown.PROCESSING
                    : new Unknown(intent.getStatus());
        }
        // Only a captured payment's charge is read, because Stripe also reports a released
        // authorisation as refunded.
        var paid = intentStatus == IntentStatus.CAPTURED ? intent.getLatestChargeObject() : null;
        long refunded = paid == null ? 0 : paid.getAmountRefunded();
        Map<String, RefundResponse> refunds = new HashMap<>();
        if (paid != null) {
            for (var refund : allRefunds) {
                var name = refund.getMetadata() == null ? null : refund.getMetadata().get(PART);
                if (name != null) {
                    refunds.putIfAbsent(name, refundResponse(refund));
                }
            }
        }
        var currency = intent.getCurrency();
        return new Intent(
                refunded == intent.getAmount() ? IntentStatus.RETURNED : intentStatus,
                0,
                intent.getId(),
                StripeAmounts.fromStripe(intent.getAmount(), currency),
                StripeAmounts.fromStripe(refunded, currency),
                StripeEventParser.mode(currency, intent.getLivemode()),
                refunds,
                disputes.stream().map(StripeResponseMapper::dispute).toList());
    }

    /// Returns what identifies the card or the PayPal account, or null for other methods.
    static @Nullable String fingerprint(PaymentMethodDetails method) {
        if (method.getPaypal() != null) {
            return method.getPaypal().getPayerId();
        }
        return method.getCard() == null ? null : method.getCard().getFingerprint();
    }

    static RefundResponse refundResponse(Refund refund) {
        return switch (refund.getStatus()) {
            case "succeeded" -> new Refunded();
            case "failed", "canceled" ->
                    new RefundFailed(
                            Objects.requireNonNullElse(
                                    refund.getFailureReason(), refund.getStatus()));
            default -> new RefundPending();
        };
    }

    private static Dispute dispute(com.stripe.model.Dispute dispute) {
        // Stripe may add statuses. An unknown status counts as open, so the order stays on hold.
        var status =
                switch (dispute.getStatus()) {
                    case "won", "warning_closed" -> DisputeStatus.CLOSED;
                    // A prevented dispute may have been resolved by a refund.
                    case "prevented" ->
                            dispute.getIsChargeRefundable()
                                    ? DisputeStatus.CLOSED
                                    : DisputeStatus.LOST;
                    case "lost" -> DisputeStatus.LOST;
                    default -> DisputeStatus.OPEN;
                };
        // The deadline is 0 if the bank accepts no evidence.
        var dueBy = dispute.getEvidenceDetails().getDueBy();
        return new Dispute(
                dispute.getId(),
                status,
                StripeAmounts.fromStripe(dispute.getAmount(), dispute.getCurrency()),
                dispute.getReason(),
                dueBy == null || dueBy == 0 ? null : Instant.ofEpochSecond(dueBy),
                Instant.ofEpochSecond(dispute.getCreated()),
                dispute.getIsChargeRefundable());
    }
}
