package com.winemall.order.backoffice.statement;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.orders.core.LineItem;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An order with all that has happened to its money. Pure: no clock and no I/O.
///
/// @param lines as they are now, after all reductions
/// @param hadFreeDelivery whether its delivery was free because of its size
/// @param paid what the provider has charged, in minor units
/// @param reductions since the payment, the oldest first
/// @param returns the oldest first
record PaidOrder(
        OrderId id,
        CustomerId customerId,
        @Nullable SaleId saleId,
        boolean isEnded,
        List<LineItem> lines,
        long deliveryCost,
        boolean hadFreeDelivery,
        @Nullable BigDecimal vatPercent,
        Instant paidAt,
        long paid,
        @Nullable String reference,
        List<Reduced> reductions,
        List<Returned> returns) {

    /// Returns the payment and each return, with the amounts that the statement has for them.
    List<Booking> bookings() {
        var bill = PaidBill.of(this);
        var kept = bill.payment();
        List<Booking> bookings = new ArrayList<>(List.of(booking(paidAt, Kind.PAYMENT, kept)));
        List<Split> due = new ArrayList<>(bill.refunds());
        List<Split> made = new ArrayList<>();
        for (var money : returns) {
            Split split;
            if (money.amount() > 0) {
                split = returned(money, kept, due);
                made.addFirst(split);
                split = split.negated();
            } else {
                // A refund has failed after all, or a lost dispute was won.
                split =
                        take(made, -money.amount())
                                .orElseGet(() -> bill.payment().inProportion(-money.amount()));
                due.addFirst(split);
            }
            kept = kept.plus(split);
            bookings.add(booking(money.at(), money.kind(), split));
        }
        return bookings;
    }

    /// The last of an order's money takes all its units with it. Otherwise a refund is known by its
    /// amount, and a chargeback of a part lowers everything in proportion.
    private static Split returned(Returned money, Split kept, List<Split> due) {
        var refund =
                money.kind() == Kind.CHARGEBACK
                        ? Optional.<Split>empty()
                        : take(due, money.amount());
        return money.amount() >= kept.total()
                ? kept.withTotal(money.amount())
                : refund.orElseGet(() -> kept.inProportion(money.amount()));
    }

    /// Removes and returns the first split with this total.
    private static Optional<Split> take(List<Split> splits, long total) {
        var found = splits.stream().filter(it -> it.total() == total).findFirst();
        found.ifPresent(splits::remove);
        return found;
    }

    /// A refund of all that is left to send ends the order, which then keeps its lines. That last
    /// reduction has not changed the bill.
    List<Reduced> reductionsOfTheBill() {
        boolean lastOneEndedIt =
                isEnded
                        && !reductions.isEmpty()
                        && !reductions.getLast().removed().isEmpty()
                        && reductions.stream().mapToLong(Reduced::amount).sum() == paid;
        return lastOneEndedIt ? reductions.subList(0, reductions.size() - 1) : reductions;
    }

    private Booking booking(Instant at, Kind kind, Split split) {
        return new Booking(at, kind, id, customerId, saleId, reference, vatPercent, split);
    }

    /// The money of a `Reduction`, whose fields have the same names.
    record Reduced(List<LineItem> removed, long amount, long retained, long repriced) {}

    /// A row of `returned_money`.
    ///
    /// @param amount in minor units; negative if the money came back to the shop
    record Returned(Instant at, Kind kind, long amount) {}
}
