package com.winemall.order.fulfilment.address;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// The delivery cost for a destination.
///
/// @param cost the delivery cost, in minor units of the shop's currency
/// @param freeFrom the free delivery threshold, in minor units of the shop's currency; absent if
///   there is none
/// @param export true for a VAT-exempt export; otherwise absent
/// @param vatPercent the VAT rate that prices include at this destination; absent if none is set
/// @param total the order's total with this delivery, in minor units of the shop's currency; absent
///   for a basket
public record DeliveryQuote(
        long cost,
        @Nullable Long freeFrom,
        @Nullable Boolean export,
        @Nullable BigDecimal vatPercent,
        @Nullable Long total) {}
