package com.winemall.order.orders.core;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.ReduceOrder.AmountFor;
import java.util.List;
import java.util.Optional;

/// The money of a reduction, in minor units.
///
/// @param rest what the order costs afterwards
/// @param thresholds of the order afterwards
/// @param refunded to the customer
/// @param retained the part of the removed price that the shop keeps instead of refunding it
record ReductionAmounts(
        Bill rest, Thresholds thresholds, Repricing repricing, long refunded, long retained) {

    /// Computes the amounts for units that are removed at their own price. The delivery cost goes
    /// with the order's last units. If the customer gives up any of the units, the rest has to
    /// reach its thresholds again.
    ///
    /// @param byCustomer those of the removed units that the customer gives up; the shop takes out
    ///   the others
    static ReductionAmounts of(
            Bill before,
            Thresholds thresholds,
            Split split,
            List<OrderLine> byCustomer,
            boolean isPaid) {
        var counted =
                thresholds.afterShopRemoved(
                        split.listPriceOf(split.removedUnits()) - split.listPriceOf(byCustomer));
        var rest = Bill.of(split.rest(), split.isEverything() ? 0 : before.deliveryCost());
        var repricing =
                byCustomer.isEmpty() || split.isEverything()
                        ? Repricing.NONE
                        : Repricing.of(
                                rest,
                                counted,
                                isPaid ? before.total() - rest.total() : Long.MAX_VALUE);
        var repriced =
                Bill.of(
                        DiscountShares.remove(rest.lines(), repricing.discountLost()),
                        rest.deliveryCost() + repricing.deliveryCostAdded());
        boolean couponLapses =
                repricing.discountLost() > 0 && counted.unearnedDiscount(repriced) == 0;
        return new ReductionAmounts(
                repriced,
                counted.afterRepricing(couponLapses, repricing.deliveryCostAdded()),
                repricing,
                isPaid ? before.total() - repriced.total() : 0,
                0);
    }

    /// Returns the amounts if staff refund another amount than the removed units are worth. The
    /// shop retains what they refund less. What they refund more lowers the price of what it is
    /// for.
    ///
    /// @return empty if that is a wine or the delivery, and costs less
    Optional<ReductionAmounts> refunding(long wanted, AmountFor subject) {
        long excess = Math.max(0, wanted - refunded);
        Optional<Bill> lowered =
                switch (subject) {
                    case AmountFor.Wine(var product) -> lowerWine(product, excess);
                    case AmountFor.Delivery _ ->
                            Optional.of(rest.withDeliveryCost(rest.deliveryCost() - excess))
                                    .filter(it -> it.deliveryCost() >= 0);
                    case AmountFor.WholeOrder _ ->
                            Optional.of(lowerAll(Math.min(excess, rest.total())));
                };
        return lowered.map(it ->
                new ReductionAmounts(
                        it,
                        thresholds,
                        repricing,
                        wanted,
                        refunded + rest.total() - it.total() - wanted));
    }

    private Optional<Bill> lowerWine(ProductId product, long amount) {
        return rest.lines().stream()
                .filter(line -> line.productId().equals(product) && line.price() >= amount)
                .findAny()
                .map(line -> rest.with(line.plusGoodwill(amount)));
    }

    /// Lowers the price of the wines first, and then the delivery cost.
    private Bill lowerAll(long amount) {
        long ofWines = Math.min(amount, rest.subtotal() - rest.discount());
        return Bill.of(
                DiscountShares.addGoodwill(rest.lines(), ofWines),
                rest.deliveryCost() - (amount - ofWines));
    }

    Quote quote() {
        return new Quote(refunded, rest.total(), repricing);
    }
}
