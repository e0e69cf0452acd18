package com.winemall.order.backoffice.reports;

import com.winemall.order.backoffice.statement.Booking;
import java.util.List;

/// The sums of one row of a report. Amounts are in minor units.
///
/// @param orders that were paid, less those whose payment was corrected
/// @param units bottles or cases that were paid, less those that were refunded
/// @param bottles the same, with a case counted by its pack size
/// @param discounts what coupons and refunds of an amount have taken off the price of those units
/// @param returned by refunds and chargebacks, also of payments before the period
/// @param gross paid less returned
/// @param vat that `gross` includes
/// @param net `gross` less `vat`
record SalesFigures(
        long orders,
        long units,
        long bottles,
        long discounts,
        long paid,
        long returned,
        long gross,
        long vat,
        long net) {

    static final SalesFigures ZERO = new SalesFigures(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /// Returns the figures of some lines of one booking.
    static SalesFigures of(Booking.Kind kind, List<Booking.Line> lines) {
        boolean isPayment = kind.ordersPaid() != 0;
        long gross = lines.stream().mapToLong(Booking.Line::amount).sum();
        long vat = lines.stream().mapToLong(Booking.Line::vat).sum();
        return new SalesFigures(
                kind.ordersPaid(),
                lines.stream().mapToLong(Booking.Line::units).sum(),
                lines.stream().mapToLong(Booking.Line::bottles).sum(),
                lines.stream().mapToLong(Booking.Line::discount).sum(),
                isPayment ? gross : 0,
                kind.isReturn() ? -gross : 0,
                gross,
                vat,
                gross - vat);
    }

    SalesFigures plus(SalesFigures other) {
        return new SalesFigures(
                orders + other.orders,
                units + other.units,
                bottles + other.bottles,
                discounts + other.discounts,
                paid + other.paid,
                returned + other.returned,
                gross + other.gross,
                vat + other.vat,
                net + other.net);
    }
}
