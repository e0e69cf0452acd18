package com.winemall.order.backoffice.statement;

import static com.winemall.order.backoffice.statement.Split.NoWine.DELIVERY;

import java.util.ArrayList;
import java.util.List;

/// What a payment was for, and what each refund of the order is for. An order keeps only its
/// present bill, so the bill at the time of the payment is found by undoing its reductions, the
/// newest first.
///
/// @param payment has the amount that was charged
/// @param refunds that are due, the oldest first, whether or not the provider has made them
record PaidBill(Split payment, List<Split> refunds) {

    static PaidBill of(PaidOrder order) {
        var bill = Split.of(order.lines()).plus(Split.of(DELIVERY, 0, order.deliveryCost()));
        var goodwill = Split.goodwillOf(order.lines());
        List<Split> refunds = new ArrayList<>();
        for (var reduction : order.reductionsOfTheBill().reversed()) {
            var removed = Split.of(reduction.removed());
            // The money beyond the removed units lowered the price of wines, or else the delivery.
            long beyond =
                    reduction.amount()
                            + reduction.retained()
                            + reduction.repriced()
                            - removed.total();
            var ofWines = goodwill.inProportion(Math.clamp(beyond, 0, goodwill.total()));
            var lowered = ofWines.plus(Split.of(DELIVERY, 0, beyond - ofWines.total()));
            var taken =
                    removed.plus(lowered)
                            .minus(
                                    repricing(
                                            bill.plus(lowered),
                                            reduction.repriced(),
                                            order.hadFreeDelivery()));
            if (reduction.amount() > 0) {
                refunds.addFirst(taken.minus(taken.inProportion(reduction.retained())));
            }
            bill = bill.plus(taken);
            goodwill = goodwill.minus(ofWines).plus(Split.goodwillOf(reduction.removed()));
        }
        var payment = bill.withTotal(order.paid());
        if (order.isEnded()) {
            refunds.add(refunds.stream().reduce(payment, Split::minus));
        }
        return new PaidBill(payment, refunds);
    }

    /// Divides the amount by which the rest of an order became dearer: it lost its free delivery,
    /// its coupon, or both.
    private static Split repricing(Split rest, long amount, boolean hadFreeDelivery) {
        long delivery = hadFreeDelivery ? Math.min(amount, rest.amountOf(DELIVERY)) : 0;
        return Split.of(DELIVERY, 0, delivery)
                .plus(rest.without(DELIVERY).inProportion(amount - delivery));
    }
}
