package com.winemall.order.backoffice.reports;

import com.winemall.order.backoffice.statement.Booking;
import java.util.List;

/// The totals of one sales report row.
///
/// @param orders the number of paid orders, less those whose payment was corrected
/// @param units the bottles or cases paid for, less those refunded
/// @param bottles the net units in bottles, counting each case by its pack size
/// @param discounts the price reductions from coupons and amount-only refunds, in minor units of
///   the shop's currency
/// @param paid the payments received, in minor units of the shop's currency
/// @param returned the refunds and chargebacks, including those of earlier payments, in minor units
///   of the shop's currency
/// @param gross the payments less refunds and chargebacks, in minor units of the shop's currency
/// @param vat the VAT included in `gross`, in minor units of the shop's currency
/// @param net the gross amount less VAT, in minor units of the shop's currency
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
