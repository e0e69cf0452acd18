package com.winemall.order.backoffice.reports;

import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES_REFUNDED;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES_WITHOUT_SIZE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.COUNTRY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.CURRENCY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.EXPORT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.FIRST_DAY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.GROSS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.LAST_DAY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.LITRES;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.LITRES_REFUNDED;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.NET;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.SKU;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT_RATE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.WINE;

import com.winemall.order.backoffice.reports.VatReport.WineShipments;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.order.backoffice.statement.LedgerSheets;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import java.io.IOException;
import java.util.List;

/// Writes the report of VAT as a workbook. As in that of sales, only the first sheet has totals.
record VatSheets(VatReport report, Ledger ledger, StaffWorkbook file) {

    void write() throws IOException {
        total();
        rates();
        litresByCountry();
        litresByWine();
        new LedgerSheets(ledger, file).lines();
    }

    private void total() throws IOException {
        file.sheet("sheet.total", List.of(FIRST_DAY, LAST_DAY, CURRENCY, NET, VAT, GROSS));
        file.row(
                report.from(),
                report.until(),
                file.currency(),
                file.money(report.total().net()),
                file.money(report.total().vat()),
                file.money(report.total().gross()));
    }

    private void rates() throws IOException {
        file.sheet("sheet.byCountryAndRate", List.of(COUNTRY, VAT_RATE, EXPORT, NET, VAT, GROSS));
        for (var it : report.rates()) {
            file.row(
                    it.country(),
                    it.vatPercent(),
                    file.texts().export(it.export()),
                    file.money(it.amounts().net()),
                    file.money(it.amounts().vat()),
                    file.money(it.amounts().gross()));
        }
    }

    private void litresByCountry() throws IOException {
        file.sheet(
                "sheet.litresByCountry",
                List.of(
                        COUNTRY,
                        BOTTLES,
                        LITRES,
                        BOTTLES_REFUNDED,
                        LITRES_REFUNDED,
                        BOTTLES_WITHOUT_SIZE));
        for (var it : report.shipments()) {
            file.row(
                    it.country(),
                    it.sent().bottles(),
                    it.sent().litres(),
                    it.refunded().bottles(),
                    it.refunded().litres(),
                    it.sent().bottlesWithoutSize());
        }
    }

    /// The duty on still, sparkling and fortified wine differs, so the merchant needs the wines.
    private void litresByWine() throws IOException {
        file.names().lookUpSkus(report.wines().stream().map(WineShipments::productId));
        file.sheet(
                "sheet.litresByWine",
                List.of(COUNTRY, SKU, WINE, BOTTLES, LITRES, BOTTLES_REFUNDED, LITRES_REFUNDED));
        for (var it : report.wines()) {
            file.row(
                    it.country(),
                    file.names().sku(it.productId()),
                    file.texts().of(it.title()),
                    it.sent().bottles(),
                    it.sent().litres(),
                    it.refunded().bottles(),
                    it.refunded().litres());
        }
    }
}
