package com.winemall.settings;

import com.winemall.contracts.DeliveryPrice;
import com.winemall.contracts.DeliveryRate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Places to which delivery costs the same, and that have the same VAT.
///
/// @param name unique in the shop; absent only in the single zone of a flat tariff
/// @param countries in two letters each; empty for all countries
/// @param postalCodes beginnings such as `63`, or ranges of equally long beginnings such as
///   `63000..63644`, in the zone's only country; empty for the whole of the countries
/// @param freeFrom the price of the wines, in minor units and before a coupon, from which delivery
///   is free
/// @param vat absent if the shop's own rate applies
public record DeliveryZone(
        @Nullable String name,
        List<String> countries,
        List<String> postalCodes,
        List<DeliveryPrice> prices,
        @Nullable Long freeFrom,
        @Nullable ZoneVat vat) {

    /// Creates a zone with the shop's own rate of VAT.
    public DeliveryZone(
            @Nullable String name,
            List<String> countries,
            List<String> postalCodes,
            List<DeliveryPrice> prices,
            @Nullable Long freeFrom) {
        this(name, countries, postalCodes, prices, freeFrom, null);
    }

    DeliveryRate rate() {
        return new DeliveryRate(name, prices, freeFrom);
    }
}
