package com.winemall.order.backoffice.statement;

import static com.winemall.order.backoffice.statement.AmountBreakdown.NONE;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.orders.core.pricing.Bill;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An order with all that has happened to its money. Pure: no clock and no I/O.
///
/// @param bill the current bill, after all adjustments
/// @param keptForBox what an order that has ended still pays for the delivery of its box
/// @param destination the current destination
/// @param paidAt the capture time, or null if no capture is known, in which case only returned
///   money is booked
/// @param paid what the customer has paid, in minor units
/// @param adjustments the adjustments since payment, oldest first
/// @param entries the oldest first
record PaidOrder(
        OrderId id,
        CustomerId customerId,
        @Nullable SaleId saleId,
        boolean isEnded,
        Bill bill,
        long keptForBox,
        Destination destination,
        @Nullable Instant paidAt,
        long paid,
        @Nullable String reference,
        PaymentMethod method,
        List<Adjusted> adjustments,
        List<Entry> entries) {

    /// Returns the payment and what has followed it, with the amounts that the statement has for
    /// them. Whatever happens to the order later only adds to this list.
    List<Booking> bookings() {
        var paidBill = PaidBill.of(this);
        var retained = paidBill.payment();
        var destinations = destinations().iterator();
        var to = destinations.next();
        List<Booking> bookings = new ArrayList<>();
        if (paidAt != null) {
            bookings.add(booking(paidAt, Kind.PAYMENT, to, NONE, retained));
        }
        var splits = new ReturnSplitter(paidBill);
        for (var entry : entries) {
            switch (entry) {
                case Returned money -> {
                    var after = retained.plus(splits.of(money, retained));
                    bookings.add(booking(money.at(), money.kind(), to, retained, after));
                    retained = after;
                }
                case Moved moved -> {
                    to = destinations.next();
                    if (moved.isRebooked()) {
                        bookings.add(
                                booking(moved.at(), Kind.REVERSAL, moved.from(), retained, NONE));
                        bookings.add(booking(moved.at(), Kind.REBOOKING, to, NONE, retained));
                    }
                }
            }
        }
        return bookings;
    }

    /// Returns each destination that the order has had since its payment, the first one first.
    private List<Destination> destinations() {
        var former = entries.stream().filter(Moved.class::isInstance).map(Moved.class::cast);
        return Stream.concat(former.map(Moved::from), Stream.of(destination)).toList();
    }

    /// An order that has ended keeps its last bill. Its later adjustments have no wines, because
    /// they only return what was kept for its box.
    Bill billAsPaid() {
        return adjustments.stream()
                .map(Adjusted::before)
                .filter(Bill::hasUnits)
                .findFirst()
                .orElse(bill);
    }

    /// Returns the difference between two states of what the shop keeps. VAT is rounded only for
    /// the states, so the VAT of an order's bookings always adds up to that of its last state.
    private Booking booking(
            Instant at, Kind kind, Destination to, AmountBreakdown before, AmountBreakdown after) {
        var vatBefore = new IncludedVat(to.vatPercent());
        var vatAfter = new IncludedVat(to.vatPercent());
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
                at,
                kind,
                id,
                customerId,
                saleId,
                reference,
                method,
                to.country(),
                to.vatPercent(),
                to.hasZoneVat(),
                to.isExport(),
                changed);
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

    /// The money of an `Adjustment`, whose fields have the same names.
    record Adjusted(Bill before, Bill after, long amount) {}

    /// Where the order goes, and the VAT of that place. The fields are those of a [Booking].
    record Destination(
            @Nullable String country,
            @Nullable BigDecimal vatPercent,
            boolean hasZoneVat,
            boolean isExport) {}

    /// What has happened to the order after its payment.
    sealed interface Entry {

        Instant at();
    }

    /// A row of `destination_change`.
    record Moved(Instant at, Destination from, boolean isRebooked) implements Entry {}

    /// A row of `returned_money`.
    ///
    /// @param amount the amount in minor units; negative if the money came back to the shop
    record Returned(Instant at, Kind kind, long amount) implements Entry {}
}
