package com.winemall.order.fulfilment.address;

import com.winemall.contracts.DeliveryRate;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import org.jspecify.annotations.Nullable;

/// The delivery cost for a destination.
///
/// @param cost the delivery cost, in minor units of the shop's currency
/// @param freeFrom the free delivery threshold, in minor units of the shop's currency; absent if
///   there is none
/// @param export true for a VAT-exempt export; otherwise absent
public record DeliveryQuote(long cost, @Nullable Long freeFrom, @Nullable Boolean export) {

    /// @param today the destination's current rate; an order keeps the rate of its own zone
    public static DeliveryQuote of(Order order, DeliveryRate today, boolean isExport) {
        var rate = order.conditions().rateInZoneOf(today);
        return new DeliveryQuote(
                FulfilmentRules.standaloneDeliveryCost(order, rate),
                rate.freeFrom(),
                isExport ? true : null);
    }
}
