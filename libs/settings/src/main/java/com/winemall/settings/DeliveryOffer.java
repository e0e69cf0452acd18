package com.winemall.settings;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Whether orders are sent to an address, where to, and for how much.
///
/// @param cost of one order, in minor units
/// @param freeFrom the price of the wines, in minor units and before a coupon, from which delivery
///   is free
/// @param countries the countries that the shop sends to, in two letters each; empty for all
///   countries
/// @param zones if there are any, they apply instead of `cost`, `freeFrom` and `countries`
public record DeliveryOffer(
        boolean offered,
        long cost,
        @Nullable Long freeFrom,
        List<String> countries,
        List<DeliveryZone> zones)
        implements Section {

    public Tariff tariff() {
        return zones.isEmpty() ? Tariff.flat(cost, freeFrom, countries) : new Tariff(zones);
    }
}
