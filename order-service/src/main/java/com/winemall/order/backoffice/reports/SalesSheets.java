package com.winemall.order.backoffice.reports;

import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BUYER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.CURRENCY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.DAY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.DISCOUNT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.EMAIL;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.FIRST_DAY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.GROSS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.KIND;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.LAST_DAY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.NET;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.ORDERS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PAID;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PAYMENT_METHOD;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.QUANTITY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.RELEASE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.RETURNED;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.SKU;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.WINE;

import com.winemall.order.backoffice.statement.AmountBreakdown;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.order.backoffice.statement.LedgerSheets;
import com.winemall.order.backoffice.workbooks.ColumnHeading;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes the report of sales as a workbook. The sheets have no row of totals, so that they can be
/// sorted and added up; the first sheet has the totals.
record SalesSheets(SalesReport report, Ledger ledger, StaffWorkbook file) {

    private static final List<ColumnHeading> FIGURES =
            List.of(ORDERS, QUANTITY, BOTTLES, DISCOUNT, PAID, RETURNED, NET, VAT, GROSS);

    void write() throws IOException {
        var texts = file.texts();
        var ledgerSheets = new LedgerSheets(ledger, file);
        sheet("sheet.total", FIRST_DAY, LAST_DAY, RELEASE, CURRENCY);
        row(
                report.total(),
                report.from(),
                report.until(),
                report.sale() == null ? texts.of("cell.allOrders") : report.sale().name(),
                file.currency());

        sheet("sheet.byWine", SKU, WINE);
        for (var it : report.wines()) {
            row(it.figures(), it.sku(), texts.of(it.title()));
        }
        rowUnlessEmpty(
                report.delivery(), null, ledgerSheets.nameOf(AmountBreakdown.NoWine.DELIVERY));
        rowUnlessEmpty(report.other(), null, ledgerSheets.nameOf(AmountBreakdown.NoWine.OTHER));

        sheet("sheet.byCustomer", BUYER, EMAIL);
        for (var it : report.customers()) {
            row(it.figures(), file.buyer(it.customerId()), it.email());
        }

        sheet("sheet.byRelease", RELEASE, KIND);
        for (var it : report.sales()) {
            row(
                    it.figures(),
                    it.sale().name(),
                    it.sale().allocation()
                            ? texts.of("cell.allocation")
                            : texts.of("cell.release"));
        }
        rowUnlessEmpty(report.outsideSales(), texts.of("cell.otherOrders"), null);

        sheet("sheet.byMethod", PAYMENT_METHOD);
        for (var it : report.methods()) {
            row(it.figures(), texts.of(it.method()));
        }

        sheet("sheet.byDay", DAY);
        for (var it : report.days()) {
            row(it.figures(), it.day());
        }
        ledgerSheets.lines();
    }

    private void sheet(String key, ColumnHeading... first) throws IOException {
        file.sheet(key, Stream.concat(Stream.of(first), FIGURES.stream()).toList());
    }

    private void rowUnlessEmpty(SalesFigures figures, @Nullable Object... first)
            throws IOException {
        if (!figures.equals(SalesFigures.ZERO)) {
            row(figures, first);
        }
    }

    private void row(SalesFigures it, @Nullable Object... first) throws IOException {
        var counts = Stream.of(it.orders(), it.units(), it.bottles());
        var amounts =
                Stream.of(it.discounts(), it.paid(), it.returned(), it.net(), it.vat(), it.gross())
                        .map(file::money);
        var figures = Stream.concat(counts, amounts).toArray();
        var cells = Arrays.copyOf(first, first.length + figures.length);
        System.arraycopy(figures, 0, cells, first.length, figures.length);
        file.row(cells);
    }
}
