package com.winemall.order.backoffice.reports;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Titled;
import com.winemall.contracts.order.PaymentMethod;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A sales report for a period. Amounts count on the transaction date, so the gross total matches
/// the payment statement. Rankings are sorted by gross amount, highest first.
///
/// @param from the first day of the period; absent if a sale without transactions was requested
///   without a period
/// @param until the last day of the period; absent whenever `from` is
/// @param sale the sale that the report is filtered by, if any
/// @param total the totals for the period
/// @param wines the sales by wine
/// @param delivery the delivery charges, which add up to the total with `wines` and `other`
/// @param other the amounts that match no line item, such as a late charge for a different amount
/// @param customers the sales by customer
/// @param sales the revenue by release, ballot or allocation
/// @param outsideSales the catalogue orders, which add up to the total with `sales`
/// @param methods the sales by payment method, for methods with transactions
/// @param days the sales for each day of the period
/// @param counts the row counts before the limit is applied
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
        List<PaymentMethodSales> methods,
        List<DaySales> days,
        ReportCounts counts) {

    /// The sales of one wine.
    ///
    /// @param productId the product ID
    /// @param name the wine's English name
    /// @param nameKo the wine's Korean name
    /// @param title the wine's name in all languages, for the workbook
    /// @param sku the wine's current SKU
    /// @param figures the sales totals
    record WineSales(
            ProductId productId,
            String name,
            String nameKo,
            @JsonIgnore LocalizedText title,
            @Nullable String sku,
            SalesFigures figures)
            implements Titled {}

    /// The sales to one customer.
    ///
    /// @param customerId the customer ID
    /// @param name the customer's name; absent if the account was deleted
    /// @param email the customer's email address; absent if the account was deleted
    /// @param figures the sales totals
    record CustomerSales(
            CustomerId customerId,
            @Nullable String name,
            @Nullable String email,
            SalesFigures figures) {}

    /// The sales for one payment method.
    ///
    /// @param method the payment method: online (`PROVIDER`), at pick-up, or by bank transfer
    /// @param figures the sales totals
    record PaymentMethodSales(PaymentMethod method, SalesFigures figures) {}

    /// The revenue of one release, ballot or allocation.
    ///
    /// @param sale the sale that earned the revenue
    /// @param figures the sales totals
    record SaleEarnings(ReportedSale sale, SalesFigures figures) {}

    /// A sale referenced by a report.
    ///
    /// @param saleId the sale ID
    /// @param name the sale name
    /// @param allocation true for an allocation, false for a release or ballot
    record ReportedSale(SaleId saleId, String name, boolean allocation) {}

    /// The sales of one day.
    ///
    /// @param day the date, in the shop's time zone
    /// @param startsAt the start of the day, in the shop's time zone
    /// @param figures the sales totals
    record DaySales(LocalDate day, Instant startsAt, SalesFigures figures) {}

    /// The row counts of a sales report before the limit is applied.
    ///
    /// @param wines the number of wines
    /// @param customers the number of customers
    /// @param sales the number of releases, ballots and allocations
    record ReportCounts(int wines, int customers, int sales) {}
}
