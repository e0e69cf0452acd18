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
        @Setting(initial = "true", required = true, property = "winemall.fulfilment.delivery")
                boolean offered,
        @Setting(
                        initial = "0",
                        max = "" + DeliveryOffer.AMOUNT_MAX,
                        money = true,
                        required = true,
                        property = "winemall.fulfilment.delivery-cost")
                long cost,
        @Setting(
                        max = "" + DeliveryOffer.AMOUNT_MAX,
                        money = true,
                        property = "winemall.fulfilment.delivery-free-from")
                @Nullable Long freeFrom,
        List<String> countries,
        List<DeliveryZone> zones)
        implements Section {

    /// The bound of each amount of a delivery, in minor units.
    public static final long AMOUNT_MAX = 1_000_000_000;

    public Tariff tariff() {
        return zones.isEmpty() ? Tariff.flat(cost, freeFrom, countries) : new Tariff(zones);
    }
}
