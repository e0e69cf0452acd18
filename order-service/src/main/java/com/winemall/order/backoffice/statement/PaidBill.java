package com.winemall.order.backoffice.statement;

import static com.winemall.order.backoffice.statement.AmountBreakdown.NoWine.DELIVERY;

import java.util.ArrayList;
import java.util.List;

/// What a payment was for, and what each refund of the order is for: the difference between the
/// bills before and after its adjustment.
///
/// @param payment the breakdown of the amount charged
/// @param refunds the refunds owed, oldest first, whether or not the provider has completed them
record PaidBill(AmountBreakdown payment, List<AmountBreakdown> refunds) {

    static PaidBill of(PaidOrder order) {
        var payment = AmountBreakdown.of(order.billAsPaid()).withTotal(order.paid());
        List<AmountBreakdown> refunds = new ArrayList<>();
        int withUnits = 0;
        for (var adjustment : order.adjustments()) {
            if (adjustment.amount() > 0) {
                var removed =
                        AmountBreakdown.of(adjustment.before())
                                .minus(AmountBreakdown.of(adjustment.after()));
                refunds.add(
                        removed.minus(removed.inProportion(removed.total() - adjustment.amount())));
                if (adjustment.before().hasUnits()) {
                    withUnits = refunds.size();
                }
            }
        }
        if (order.isEnded()) {
            var remaining = refunds.stream().reduce(payment, AmountBreakdown::minus);
            // It comes before the later refunds of the delivery, which may have the same amount.
            refunds.add(
                    withUnits,
                    remaining.minus(AmountBreakdown.of(DELIVERY, 0, order.keptForBox())));
        }
        return new PaidBill(payment, refunds);
    }
}
