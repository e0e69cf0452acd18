package com.winemall.order.orders.core;

import org.jspecify.annotations.Nullable;

/// The money of a reduction, in minor units.
///
/// @param rest what the order costs afterwards
/// @param refunded to the customer
/// @param retained the part of the removed price that the shop keeps instead of refunding it
record ReductionAmounts(Bill rest, long refunded, long retained) {

    /// Computes the amounts for cancelled lines, which are refunded if they were paid. The delivery
    /// cost does not change.
    static ReductionAmounts ofCancellation(Bill before, Split split, boolean isPaid) {
        return new ReductionAmounts(
                Bill.of(split.rest(), before.deliveryCost()), isPaid ? split.price() : 0, 0);
    }

    /// Computes the amounts of a refund. The delivery cost is refunded together with the order's
    /// last lines. If staff refund more than the removed lines cost, the excess first lowers the
    /// price of the remaining lines, and then the delivery cost.
    ///
    /// @param wanted the amount to refund; null to refund what the removed lines cost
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
