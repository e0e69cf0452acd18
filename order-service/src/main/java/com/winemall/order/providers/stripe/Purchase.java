package com.winemall.order.providers.stripe;

import static java.util.Objects.requireNonNullElse;

import com.stripe.param.PaymentIntentConfirmParams;
import com.stripe.param.PaymentIntentConfirmParams.AmountDetails;
import com.stripe.param.PaymentIntentConfirmParams.Shipping;
import com.stripe.param.common.EmptyParam;
import com.winemall.contracts.Language;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.fulfilment.Fulfilment.Address;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.LineItem;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What PayPal and Klarna have to know about an order to protect the seller.
///
/// @param address the delivery address; null for a pick-up
/// @param postponedUntil the time before which the order does not ship, if any
record Purchase(Bill bill, @Nullable Address address, @Nullable Instant postponedUntil) {

    interface Lookup {

        Purchase of(OrderId order);
    }

    static Purchase of(Order order) {
        var fulfilment = order.fulfilment();
        return new Purchase(
                order.bill(),
                fulfilment == null ? null : fulfilment.address(),
                order.holds().postponedUntil());
    }

    boolean shipsLate(Instant now) {
        return postponedUntil != null && postponedUntil.isAfter(now);
    }

    /// An order keeps its PaymentIntent across attempts, so a pick-up removes an earlier address.
    void applyTo(
            PaymentIntentConfirmParams.Builder confirmation, String currency, Language language) {
        if (address == null) {
            confirmation.setShipping(EmptyParam.EMPTY);
        } else {
            confirmation.setShipping(shipping(address));
        }
        // Prices include VAT, which Stripe would add to the lines if it were sent.
        var details =
                AmountDetails.builder()
                        // The lines only describe the payment, and must never make it fail.
                        .setEnforceArithmeticValidation(false)
                        .setShipping(
                                AmountDetails.Shipping.builder()
                                        .setAmount(
                                                StripeAmounts.toStripe(
                                                        bill.deliveryCost(), currency))
                                        .build());
        bill.remainingLines().forEach(it -> details.addLineItem(line(it, currency, language)));
        confirmation.setAmountDetails(details.build());
    }

    private static AmountDetails.LineItem line(LineItem item, String currency, Language language) {
        var line =
                AmountDetails.LineItem.builder()
                        .setProductName(item.priced().title().in(language))
                        .setQuantity((long) item.quantity())
                        .setUnitCost(StripeAmounts.toStripe(item.unitPrice(), currency));
        // Stripe rejects a discount of 0.
        if (item.discount() > 0) {
            line.setDiscountAmount(StripeAmounts.toStripe(item.discount(), currency));
        }
        return line.build();
    }

    /// An empty text removes the field's earlier value.
    private static Shipping shipping(Address address) {
        return Shipping.builder()
                .setName(address.recipient())
                .setAddress(
                        Shipping.Address.builder()
                                .setLine1(address.line1())
                                .setLine2(requireNonNullElse(address.line2(), ""))
                                .setCity(requireNonNullElse(address.town(), ""))
                                .setPostalCode(address.postalCode())
                                .setCountry(address.country())
                                .build())
                .build();
    }
}
