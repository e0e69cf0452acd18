package com.winemall.order.fulfilment.address;

import org.jspecify.annotations.Nullable;

/// The delivery cost for a destination.
///
/// @param cost the delivery cost, in minor units of the shop's currency
/// @param freeFrom the free delivery threshold, in minor units of the shop's currency; absent if
///   there is none
/// @param export true for a VAT-exempt export; otherwise absent
public record DeliveryQuote(long cost, @Nullable Long freeFrom, @Nullable Boolean export) {}
