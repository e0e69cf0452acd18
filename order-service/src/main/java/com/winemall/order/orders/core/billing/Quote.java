package com.winemall.order.orders.core.billing;

/// What taking units out of an order would do to its money, in minor units.
///
/// @param refund the refund, in minor units; 0 if the order is unpaid
/// @param total what the rest of the order would cost
/// @param discountLost the discount lost by falling below a minimum or breaking a mixed case, in
///   minor units
/// @param deliveryCostAdded the delivery cost added by falling below the free delivery threshold,
///   in minor units
/// @param shortfall what ordering only the rest would cost beyond what is paid now. It is not part
///   of the other amounts, because the shop requests no second payment
public record Quote(
        long refund, long total, long discountLost, long deliveryCostAdded, long shortfall) {}
