package com.winemall.order.orders.core.billing;

import com.winemall.contracts.pricing.Repricing;

/// The change in an order's amounts if units were removed, in minor units.
///
/// @param refund the refund, in minor units; 0 if the order is unpaid
/// @param total what the rest of the order would cost
/// @param repricing why the rest would cost more than it does now
/// @param shortfall what ordering only the rest would cost beyond what is paid now. It is not part
///   of the other amounts, because the shop requests no second payment
public record Quote(long refund, long total, Repricing repricing, long shortfall) {}
