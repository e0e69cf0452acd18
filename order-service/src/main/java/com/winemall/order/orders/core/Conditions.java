package com.winemall.order.orders.core;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The merchant's settings under which an order was placed. Later changes do not apply to it.
///
/// @param deliveryCost in minor units. It is kept for every order, because the customer may choose
///   delivery later.
/// @param deliveryFreeFrom the price of the wines, in minor units, from which delivery is free
/// @param vatPercent the tax that the prices include; null if the merchant had named no rate
/// @param withdrawalDays for how many days the customer can return the wine
public record Conditions(
        long deliveryCost,
        @Nullable Long deliveryFreeFrom,
        @Nullable BigDecimal vatPercent,
        int withdrawalDays) {}
