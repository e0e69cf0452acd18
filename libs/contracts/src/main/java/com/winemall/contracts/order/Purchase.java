package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.NamedSaving;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The items and delivery details of a purchase, for the contract that is emailed to the customer.
///
/// @param discount the total discount, in minor units
/// @param deliveryCost the delivery cost charged, in minor units; absent if there was none
/// @param storeName the pick-up store; absent if it is shipped, or staff decide
/// @param toAddress whether it is shipped to the address in the order
/// @param termsVersion the version of the merchant's terms that the customer was shown, or else
///   that were in force
/// @param deliveryAddress the delivery address on one line, without name and phone; absent unless
///   it is shipped
/// @param replaces the order whose bottles this one replaces at no charge; otherwise absent
/// @param withdrawalDays the return period in days, as agreed at the time of the order
/// @param vat the included VAT; absent if no rate was configured at the time of the order
/// @param savings the automatic discounts and the savings of mixed cases, which are part of
///   `discount`; absent if there are none
/// @param promoCode the promo code; absent unless a part of `discount` comes from it
/// @param giftMessage the message that the customer wrote for the packing slip
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Purchase(
        List<PricedLine> lines,
        long discount,
        @Nullable Long deliveryCost,
        @Nullable LocalizedText storeName,
        @Nullable LocalizedText storeAddress,
        boolean toAddress,
        @Nullable String termsVersion,
        @Nullable String deliveryAddress,
        @Nullable OrderId replaces,
        int withdrawalDays,
        @Nullable PurchaseVat vat,
        @Nullable List<NamedSaving> savings,
        @Nullable PromoCode promoCode,
        @Nullable String giftMessage) {

    public Purchase {
        lines = List.copyOf(lines);
    }
}
