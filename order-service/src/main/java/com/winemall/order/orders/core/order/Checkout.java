package com.winemall.order.orders.core.order;

import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PromoCode;
import io.soabase.recordbuilder.core.RecordBuilder;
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
@RecordBuilder
public record Checkout(
        @Nullable PromoCode promoCode,
        @Nullable String mailboxHash,
        @Nullable String termsVersion,
        @Nullable Integer confirmedAge,
        @Nullable String traceparent,
        Order.@Nullable Staff placedBy,
        @Nullable String giftMessage,
        @Nullable PriceRequest priceRequest)
        implements CheckoutBuilder.With {

    public static final Checkout NONE = CheckoutBuilder.builder().build();
}
