package com.winemall.contracts.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a customer bought and how it reaches them, for the contract that they get by mail.
///
/// @param discount in minor units, on all lines together
/// @param deliveryCost in minor units, as it was charged; absent if none was
/// @param storeName where it is collected; absent if it is sent, or staff decide
/// @param toAddress whether it is sent to the address in the order
/// @param termsVersion of the merchant's terms that the customer was shown, or else that were in
///   force
/// @param deliveryAddress on one line, without name and phone; absent unless it is sent
/// @param replaces the order whose bottles this one replaces at no charge; else absent
/// @param withdrawalDays for how many days the wine can be returned, as agreed when it was ordered
/// @param vat absent if the merchant had named no rate when it was ordered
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
        @Nullable PurchaseVat vat) {

    public Purchase {
        lines = List.copyOf(lines);
    }
}
