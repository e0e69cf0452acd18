package com.winemall.order.orders.core.order;

import com.winemall.contracts.PriceRequest;
import com.winemall.contracts.PromoCode;
import org.jspecify.annotations.Nullable;

/// The checkout data submitted with an order.
///
/// @param mailboxHash the keyed hash of the customer's confirmed mailbox, by which a discount code
///   counts its uses; null without a promo code or a confirmed address
/// @param termsVersion the version of the terms shown to the customer, or else of those in force
/// @param confirmedAge the minimum age that the customer confirmed, in years
/// @param traceparent the W3C trace context of the request, if it was sampled
/// @param placedBy the staff member who placed the order for the customer, if any
/// @param giftMessage the text to print on the packing slip
/// @param priceRequest the customer's groups and mixed cases; null if the order gets no automatic
///   discount
public record Checkout(
        @Nullable PromoCode promoCode,
        @Nullable String mailboxHash,
        @Nullable String termsVersion,
        @Nullable Integer confirmedAge,
        @Nullable String traceparent,
        Order.@Nullable Staff placedBy,
        @Nullable String giftMessage,
        @Nullable PriceRequest priceRequest) {

    public static final Checkout NONE =
            new Checkout(null, null, null, null, null, null, null, null);

    static Checkout byStaff(Order.Staff staff) {
        return new Checkout(null, null, null, null, null, staff, null, null);
    }

    Checkout withTerms(String version) {
        return new Checkout(
                promoCode,
                mailboxHash,
                version,
                confirmedAge,
                traceparent,
                placedBy,
                giftMessage,
                priceRequest);
    }

    Checkout withConfirmedAge(int age) {
        return new Checkout(
                promoCode,
                mailboxHash,
                termsVersion,
                age,
                traceparent,
                placedBy,
                giftMessage,
                priceRequest);
    }

    Checkout withoutGiftMessage() {
        return new Checkout(
                promoCode,
                mailboxHash,
                termsVersion,
                confirmedAge,
                traceparent,
                placedBy,
                null,
                priceRequest);
    }
}
