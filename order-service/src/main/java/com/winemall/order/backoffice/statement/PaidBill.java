package com.winemall.order.backoffice.statement;

import static com.winemall.order.backoffice.statement.Split.NoWine.DELIVERY;

import java.util.ArrayList;
import java.util.List;

/// What a payment was for, and what each refund of the order is for: the difference between the
/// bills before and after its reduction.
///
/// @param payment has the amount that was charged
/// @param refunds that are due, whether or not the provider has made them
record PaidBill(Split payment, List<Split> refunds) {

    static PaidBill of(PaidOrder order) {
        var payment = Split.of(order.billAsPaid()).withTotal(order.paid());
        List<Split> refunds = new ArrayList<>();
        for (var reduction : order.reductions()) {
            if (reduction.amount() > 0) {
                var taken = Split.of(reduction.before()).minus(Split.of(reduction.after()));
                refunds.add(taken.minus(taken.inProportion(taken.total() - reduction.amount())));
            }
        }
        if (order.isEnded()) {
            var rest = refunds.stream().reduce(payment, Split::minus);
            refunds.add(rest.minus(Split.of(DELIVERY, 0, order.keptForBox())));
        }
        return new PaidBill(payment, refunds);
    }
}
