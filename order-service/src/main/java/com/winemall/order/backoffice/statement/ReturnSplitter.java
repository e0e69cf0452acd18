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
    private final List<AmountBreakdown> made = new ArrayList<>();
    private AmountBreakdown corrected = AmountBreakdown.NONE;

    ReturnSplitter(PaidBill bill) {
        this.payment = bill.payment();
        this.due = new ArrayList<>(bill.refunds());
    }

    /// Returns by how much this money changes what the shop has retained so far.
    AmountBreakdown of(Returned money, AmountBreakdown kept) {
        if (money.kind() == Kind.CORRECTION) {
            corrected = kept;
            return kept.withTotal(money.amount()).negated();
        }
        if (money.kind() == Kind.PAYMENT) {
            return paidAgain(-money.amount());
        }
        if (money.amount() > 0) {
            made.addFirst(returned(money, kept));
            return made.getFirst().negated();
        }
        // A refund has failed after all, or a lost dispute was won.
        due.addFirst(
                take(made, -money.amount()).orElseGet(() -> payment.inProportion(-money.amount())));
        return due.getFirst();
    }

    /// The last of an order's money takes all its units with it. Otherwise a refund is known by its
    /// amount, and a chargeback of a part lowers everything in proportion.
    private AmountBreakdown returned(Returned money, AmountBreakdown kept) {
        var refund =
                money.kind() == Kind.CHARGEBACK
                        ? Optional.<AmountBreakdown>empty()
                        : take(due, money.amount());
        return money.amount() >= kept.total()
                ? kept.withTotal(money.amount())
                : refund.orElseGet(() -> kept.inProportion(money.amount()));
    }

    /// Returns what a correction reversed, without the refunds that were set off since. These are
    /// the oldest ones that are due, and they are removed.
    private AmountBreakdown paidAgain(long amount) {
        var rest = corrected;
        while (rest.total() > amount && !due.isEmpty()) {
            rest = rest.minus(due.removeFirst());
        }
        return rest.withTotal(amount);
    }

    /// Removes and returns the first split with this total.
    private static Optional<AmountBreakdown> take(List<AmountBreakdown> splits, long total) {
        var found = splits.stream().filter(it -> it.total() == total).findFirst();
        found.ifPresent(splits::remove);
        return found;
    }
}
