package com.winemall.settings.sections;

import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The delivery settings.
///
/// @param offered whether delivery is offered
/// @param cost the flat rate per order, in minor units of the shop's currency
/// @param freeFrom the subtotal before coupons that qualifies for free delivery, in minor units of
///   the shop's currency
/// @param days the longest domestic delivery time, in working days; absent if none is stated
/// @param phoneRequired whether a delivery address must have a phone number
/// @param countries the ISO 3166-1 alpha-2 codes of the destination countries; empty for all
///   countries
/// @param zones the delivery zones, which override `cost`, `freeFrom` and `countries` unless empty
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
        @Setting(min = "1", max = "90") @Nullable Integer days,
        @Setting(initial = "false") boolean phoneRequired,
        List<String> countries,
        List<DeliveryZone> zones)
        implements Section {

    /// The upper bound of delivery amounts, in minor units.
    public static final long AMOUNT_MAX = 1_000_000_000;

    public Tariff tariff() {
        return zones.isEmpty() ? Tariff.flat(cost, freeFrom, countries) : new Tariff(zones);
    }
}
