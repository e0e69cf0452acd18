package com.winemall.order.orders.core;

import org.jspecify.annotations.Nullable;

/// The money of a reduction, in minor units.
///
/// @param rest what the order costs afterwards
/// @param refunded to the customer
/// @param retained what the order no longer costs and is not refunded
record ReductionAmounts(Bill rest, long refunded, long retained) {

    /// Cancelled lines are refunded if they were paid. The delivery cost stays.
    static ReductionAmounts ofCancellation(Bill before, Split split, boolean isPaid) {
        return new ReductionAmounts(
                Bill.of(split.rest(), before.deliveryCost()), isPaid ? split.price() : 0, 0);
    }

    /// The delivery cost is refunded with the last lines. An amount beyond the price lowers that of
    /// the lines that are kept, and then the delivery cost.
    ///
    /// @param wanted null for the price
    static ReductionAmounts ofRefund(Bill before, Split split, @Nullable Long wanted) {
        long deliveryCost = split.isEverything() ? 0 : before.deliveryCost();
        long price = split.price() + before.deliveryCost() - deliveryCost;
        long refunded = wanted == null ? price : wanted;
        long beyond = Math.clamp(refunded - price, 0, split.restPrice() + deliveryCost);
        long ofLines = Math.min(beyond, split.restPrice());
        var rest =
                Bill.of(
                        DiscountShares.add(split.rest(), ofLines),
                        deliveryCost - (beyond - ofLines));
        return new ReductionAmounts(rest, refunded, price + beyond - refunded);
    }
}
