package com.winemall.order.backoffice.statement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.orders.core.billing.Bill;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An order with all that has happened to its money. Pure: no clock and no I/O.
///
/// @param bill as it is now, after all adjustments
/// @param keptForBox what an order that has ended still pays for the delivery of its box
/// @param paid what the customer has paid, in minor units
/// @param adjustments since the payment, the oldest first
/// @param returns the oldest first
record PaidOrder(
        OrderId id,
        CustomerId customerId,
        @Nullable SaleId saleId,
        boolean isEnded,
        Bill bill,
        long keptForBox,
        @Nullable String country,
        @Nullable BigDecimal vatPercent,
        Instant paidAt,
        long paid,
        @Nullable String reference,
        PaymentMethod method,
        List<Adjusted> adjustments,
        List<Returned> returns) {

    /// Returns the payment and each return, with the amounts that the statement has for them.
    List<Booking> bookings() {
        var paidBill = PaidBill.of(this);
        var kept = paidBill.payment();
        List<Booking> bookings =
                new ArrayList<>(List.of(booking(paidAt, Kind.PAYMENT, AmountBreakdown.NONE, kept)));
        List<AmountBreakdown> due = new ArrayList<>(paidBill.refunds());
        List<AmountBreakdown> made = new ArrayList<>();
        var corrected = AmountBreakdown.NONE;
        for (var money : returns) {
            AmountBreakdown split;
            if (money.kind() == Kind.CORRECTION) {
                corrected = kept;
                split = kept.withTotal(money.amount()).negated();
            } else if (money.kind() == Kind.PAYMENT) {
                split = paidAgain(corrected, -money.amount(), due);
            } else if (money.amount() > 0) {
                split = returned(money, kept, due);
                made.addFirst(split);
                split = split.negated();
            } else {
                // A refund has failed after all, or a lost dispute was won.
                split =
                        take(made, -money.amount())
                                .orElseGet(() -> paidBill.payment().inProportion(-money.amount()));
                due.addFirst(split);
            }
            var after = kept.plus(split);
            bookings.add(booking(money.at(), money.kind(), kept, after));
            kept = after;
        }
        return bookings;
    }

    /// The last of an order's money takes all its units with it. Otherwise a refund is known by its
    /// amount, and a chargeback of a part lowers everything in proportion.
    private static AmountBreakdown returned(
            Returned money, AmountBreakdown kept, List<AmountBreakdown> due) {
        var refund =
                money.kind() == Kind.CHARGEBACK
                        ? Optional.<AmountBreakdown>empty()
                        : take(due, money.amount());
        return money.amount() >= kept.total()
                ? kept.withTotal(money.amount())
                : refund.orElseGet(() -> kept.inProportion(money.amount()));
    }

    /// Returns what a correction took back, without the refunds that were set off since. These are
    /// the oldest ones that are due, and they are removed.
    private static AmountBreakdown paidAgain(
            AmountBreakdown corrected, long amount, List<AmountBreakdown> due) {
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

    /// An order that has ended keeps its last bill. Its later adjustments have no wines, because
    /// they only return what was kept for its box.
    Bill billAsPaid() {
        return adjustments.stream()
                .map(Adjusted::before)
                .filter(it -> it.subtotal() > 0)
                .findFirst()
                .orElse(bill);
    }

    /// Returns the difference between two states of what the shop keeps. VAT is rounded only for
    /// the states, so the VAT of an order's bookings always adds up to that of its last state.
    private Booking booking(Instant at, Kind kind, AmountBreakdown before, AmountBreakdown after) {
        var vatBefore = new IncludedVat(vatPercent);
        var vatAfter = new IncludedVat(vatPercent);
        var moved = after.minus(before);
        List<Booking.Line> changed = new ArrayList<>();
        for (var subject : subjects()) {
            var share = moved.shareOf(subject);
            long vat =
                    vatAfter.add(after.amountOf(subject)) - vatBefore.add(before.amountOf(subject));
            if (vat != 0 || !share.equals(AmountBreakdown.Share.EMPTY)) {
                changed.add(new Booking.Line(subject, share.units(), share.amount(), vat));
            }
        }
        return new Booking(
                at, kind, id, customerId, saleId, reference, method, country, vatPercent, false, changed);
    }

    /// A line keeps its place when its units are refunded. So this list never changes, and neither
    /// does the rounding in a month that is over.
    private List<AmountBreakdown.Subject> subjects() {
        return Stream.<AmountBreakdown.Subject>concat(
                        bill.lines().stream()
                                .filter(it -> it.title() != null)
                                .map(AmountBreakdown.Wine::of),
                        Stream.of(AmountBreakdown.NoWine.values()))
                .distinct()
                .toList();
    }

    /// The money of a `Reduction`, whose fields have the same names.
    record Adjusted(Bill before, Bill after, long amount) {}

    /// A row of `returned_money`.
    ///
    /// @param amount in minor units; negative if the money came back to the shop
    record Returned(Instant at, Kind kind, long amount) {}
}
