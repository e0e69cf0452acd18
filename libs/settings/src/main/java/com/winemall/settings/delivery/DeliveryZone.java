package com.winemall.settings.delivery;

import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.contracts.pricing.DeliveryRate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A set of destinations that share delivery prices and VAT.
///
/// @param name the unique zone name; absent only for the single zone of a flat rate
/// @param countries the ISO 3166-1 alpha-2 country codes; empty for all countries
/// @param postalCodes the postal code prefixes (`63`) or ranges of equal-length prefixes
///   (`63000..63644`) in the zone's only country; empty for all postal codes
/// @param prices the prices by parcel size
/// @param freeFrom the subtotal before coupons that qualifies for free delivery, in minor units of
///   the shop's currency
/// @param vat the zone's VAT; absent if the shop's rate applies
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
