package com.winemall.simulation;

import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Booking;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The sums of some bookings, as the report of sales shows them.
///
/// @param orders the number of paid orders
/// @param returned by refunds and chargebacks
/// @param lines the sums for each wine and for the delivery, unless all of them are 0
record Report(int orders, long returned, Map<AmountBreakdown.Subject, Booking.Line> lines) {

    static Report of(List<Booking> bookings) {
        Map<AmountBreakdown.Subject, Booking.Line> sums = new HashMap<>();
        bookings.stream()
                .flatMap(it -> it.lines().stream())
                .forEach(it -> sums.merge(it.subject(), it, Report::sum));
        sums.values().removeIf(it -> it.equals(new Booking.Line(it.subject(), 0, 0, 0)));
        return new Report(
                bookings.stream().mapToInt(it -> it.kind().ordersPaid()).sum(),
                -bookings.stream()
                        .filter(it -> it.kind().isReturn())
                        .mapToLong(Booking::amount)
                        .sum(),
                sums);
    }

    private static Booking.Line sum(Booking.Line a, Booking.Line b) {
        return new Booking.Line(
                a.subject(), a.units() + b.units(), a.amount() + b.amount(), a.vat() + b.vat());
    }

    long gross() {
        return lines.values().stream().mapToLong(Booking.Line::amount).sum();
    }
}
