package com.winemall.order.backoffice.statement;

import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.backoffice.statement.PaidOrder.Returned;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Determines what each amount of one order's `returned_money` was for. Pass them oldest first.
final class ReturnSplitter {

    private final AmountBreakdown payment;
    private final List<AmountBreakdown> due;
    private final List<AmountBreakdown> completed = new ArrayList<>();
    private AmountBreakdown corrected = AmountBreakdown.NONE;

    ReturnSplitter(PaidBill bill) {
        this.payment = bill.payment();
        this.due = new ArrayList<>(bill.refunds());
    }

    /// Returns by how much this money changes what the shop has retained so far.
    AmountBreakdown of(Returned money, AmountBreakdown retained) {
        if (money.kind() == Kind.CORRECTION) {
            corrected = retained;
            return retained.withTotal(money.amount()).negated();
        }
        if (money.kind() == Kind.PAYMENT) {
            return restoreCorrected(-money.amount());
        }
        if (money.amount() > 0) {
            completed.addFirst(returned(money, retained));
            return completed.getFirst().negated();
        }
        // A refund has failed after all, or a lost dispute was won.
        due.addFirst(
                take(completed, -money.amount())
                        .orElseGet(() -> payment.inProportion(-money.amount())));
        return due.getFirst();
    }

    /// The last of an order's money takes all its units with it. Otherwise a refund is known by its
    /// amount, and a chargeback of a part lowers everything in proportion.
    private AmountBreakdown returned(Returned money, AmountBreakdown retained) {
        var refund =
                money.kind() == Kind.CHARGEBACK
                        ? Optional.<AmountBreakdown>empty()
                        : take(due, money.amount());
        return money.amount() >= retained.total()
                ? retained.withTotal(money.amount())
                : refund.orElseGet(() -> retained.inProportion(money.amount()));
    }

    /// Returns what a correction reversed, without the refunds that were set off since. These are
    /// the oldest ones that are due, and they are removed.
    private AmountBreakdown restoreCorrected(long amount) {
        var remaining = corrected;
        while (remaining.total() > amount && !due.isEmpty()) {
            remaining = remaining.minus(due.removeFirst());
        }
        return remaining.withTotal(amount);
    }

    /// Removes and returns the first split with this total.
    private static Optional<AmountBreakdown> take(List<AmountBreakdown> splits, long total) {
        var found = splits.stream().filter(it -> it.total() == total).findFirst();
        found.ifPresent(splits::remove);
        return found;
    }
}
