package com.winemall.order.orders.core;

import org.jspecify.annotations.Nullable;

/// What an order gets only because its wines cost enough: the discount of a coupon with a minimum,
/// and free delivery. Both are checked again when the customer gives up units. Units that the shop
/// takes out of the order go on counting. All amounts are in minor units.
///
/// @param couponMinimum 0 if the order has no coupon with a minimum
/// @param couponLapsed whether the order has lost all of its coupon's discount
/// @param deliveryFreeFrom the minimum for free delivery when it was granted; 0 if it was not
/// @param waivedDeliveryCost what the delivery would cost otherwise, and was not charged since
/// @param removedByShop the price, before any discount, of the units that the shop has taken out
public record Thresholds(
        long couponMinimum,
        boolean couponLapsed,
        long deliveryFreeFrom,
        long waivedDeliveryCost,
        long removedByShop) {

    public static final Thresholds NONE = new Thresholds(0, false, 0, 0, 0);

    static Thresholds ofCoupon(@Nullable Long minimum) {
        return minimum == null ? NONE : new Thresholds(minimum, false, 0, 0, 0);
    }

    /// Notes whether the delivery in this bill is free because of the order's size.
    Thresholds withDelivery(Bill bill, Order order, FulfilmentSettings settings) {

        var rate = order.conditions().delivery();
        long cost = rate.listPriceOf(bill.bottles());
        var freeFrom = rate.freeFrom();
        return settings.chargesDelivery(order.fulfilment())
                        && cost > 0
                        && freeFrom != null
                        && bill.deliveryCost() == 0
                        && countedSubtotal(bill) >= freeFrom
                ? new Thresholds(couponMinimum, couponLapsed, freeFrom, cost, removedByShop)
                : withoutDelivery();
    }

    /// For an order whose delivery cost does not depend on its size.
    Thresholds withoutDelivery() {
        return new Thresholds(couponMinimum, couponLapsed, 0, 0, removedByShop);
    }

    Thresholds afterShopRemoved(long listPrice) {
        return new Thresholds(
                couponMinimum,
                couponLapsed,
                deliveryFreeFrom,
                waivedDeliveryCost,
                removedByShop + listPrice);
    }

    Thresholds afterRepricing(boolean couponLapses, long deliveryCostAdded) {
        return new Thresholds(
                couponMinimum,
                couponLapsed || couponLapses,
                deliveryFreeFrom,
                waivedDeliveryCost - deliveryCostAdded,
                removedByShop);
    }

    /// Returns the subtotal that is compared with the minimums.
    long countedSubtotal(Bill bill) {
        return bill.subtotal() + removedByShop;
    }

    /// Returns the discount that this bill has, and is too small for.
    long unearnedDiscount(Bill bill) {
        return countedSubtotal(bill) < couponMinimum
                ? bill.lines().stream().mapToLong(LineItem::couponShare).sum()
                : 0;
    }

    /// Returns the delivery cost that this bill lacks, and is too small to be spared.
    long unearnedDelivery(Bill bill) {
        return countedSubtotal(bill) < deliveryFreeFrom ? waivedDeliveryCost : 0;
    }
}
