package com.winemall.order.backoffice.reports;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Titled;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What was sold in a period. Money counts on the day that it moved, as in the statement, so
/// `total.gross` is the statement's total. The lists have the highest `gross` first.
///
/// @param from absent only if a sale was asked for without a period, and has no bookings
/// @param sale the offer that was asked for
/// @param delivery what the orders paid for delivery; with `wines` and `other` it makes the total
/// @param other money that no line of an order explains, such as a late charge of another amount
/// @param outsideSales the orders from the shelf; with `sales` they make the total
/// @param ways each payment method that has bookings
/// @param days each day of the period
/// @param counts how many rows each list would have without a limit
record SalesReport(
        @Nullable LocalDate from,
        @Nullable LocalDate until,
        @Nullable ReportedSale sale,
        SalesFigures total,
        List<WineSales> wines,
        SalesFigures delivery,
        SalesFigures other,
        List<CustomerSales> customers,
        List<SaleEarnings> sales,
        SalesFigures outsideSales,
        List<PaymentMethodSales> ways,
        List<DaySales> days,
        ReportCounts counts) {

    /// @param title in all languages, for the workbook
    /// @param sku the merchant's own number, as it is now
    record WineSales(
            ProductId productId,
            String name,
            String nameKo,
            @JsonIgnore LocalizedText title,
            @Nullable String sku,
            SalesFigures figures)
            implements Titled {}

    /// @param name absent for a former customer, and so is `email`
    record CustomerSales(
            CustomerId customerId,
            @Nullable String name,
            @Nullable String email,
            SalesFigures figures) {}

    @Schema(name = "WaySales")
    record PaymentMethodSales(PaymentMethod way, SalesFigures figures) {}

    record SaleEarnings(ReportedSale sale, SalesFigures figures) {}

    /// @param allocation false for a release and for a ballot
    record ReportedSale(SaleId eventId, String name, boolean allocation) {}

    /// @param startsAt the day's first moment in the shop's zone
    record DaySales(LocalDate day, Instant startsAt, SalesFigures figures) {}

    record ReportCounts(int wines, int customers, int sales) {}
}
