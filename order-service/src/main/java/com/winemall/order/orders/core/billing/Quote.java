package com.winemall.order.orders.core.billing;

/// What taking units out of an order would do to its money, in minor units.
///
/// @param refund 0 if the order is not paid
/// @param total what the rest of the order would cost
/// @param discountLost because the rest would not reach the coupon's minimum
/// @param deliveryCostAdded because the box would not reach the minimum for free delivery
/// @param shortfall what ordering only the rest would cost beyond what is paid now. It is not part
///   of the other amounts, because the shop asks for no second payment
public record Quote(
        long refund, long total, long discountLost, long deliveryCostAdded, long shortfall) {}
