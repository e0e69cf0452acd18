package com.winemall.order.backoffice.statement;

import static com.winemall.order.backoffice.workbooks.ColumnHeading.AT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BOTTLES;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.BUYER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.COUNTRY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.CURRENCY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.DISCOUNT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.EXPORT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.GROSS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.INVOICE_NUMBER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.KIND;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.MEANS;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.NET;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.ORDER_ID;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.ORDER_NUMBER;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.PAYMENT_METHOD;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.QUANTITY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.RECORDED_BY;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.REFERENCE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.SKU;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.UNIT_PRICE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.VAT_RATE;
import static com.winemall.order.backoffice.workbooks.ColumnHeading.WINE;

import com.winemall.order.backoffice.statement.AmountBreakdown.NoWine;
import com.winemall.order.backoffice.statement.AmountBreakdown.Wine;
import com.winemall.order.backoffice.statement.Booking.Kind;
import com.winemall.order.backoffice.workbooks.StaffWorkbook;
import com.winemall.spreadsheets.export.DeferredRows;
import com.winemall.spreadsheets.export.RowSink;
import com.winemall.starter.Prefetch;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Writes the sheets of the statement. The workbook of sales has the sheet of lines, too.
public record LedgerSheets(Ledger ledger, StaffWorkbook file) {

    /// Reads the ledger once for all three sheets.
    void movementsSumsAndLines(DocumentNumberRepository documents) throws IOException {
        try (var lines = new DeferredRows()) {
            movementsAndSums(documents, lines);
            beginLines();
            lines.copyTo(file);
        }
    }

    /// Writes a row for each movement, and a sheet with their sums.
    private void movementsAndSums(DocumentNumberRepository documents, RowSink lines)
            throws IOException {
        Map<Kind, Sum> sums = new EnumMap<>(Kind.class);
        file.sheet(
                "sheet.paymentsAndRefunds",
                List.of(
                        AT,
                        KIND,
                        ORDER_NUMBER,
                        BUYER,
                        NET,
                        VAT,
                        GROSS,
                        VAT_RATE,
                        CURRENCY,
                        ORDER_ID,
                        REFERENCE,
                        PAYMENT_METHOD,
                        COUNTRY,
                        EXPORT,
                        INVOICE_NUMBER));
        for (var batch : Prefetch.oneAhead(ledger.batches())) {
            file.names().lookUpBuyers(batch.stream().map(Booking::customerId));
            var numbers = documents.of(batch);
            for (var it : batch.stream().filter(booking -> booking.amount() != 0).toList()) {
                file.row(
                        it.at(),
                        nameOf(it.kind()),
                        it.orderId().number(),
                        file.buyer(it.customerId()),
                        file.money(it.amount() - it.vat()),
                        file.money(it.vat()),
                        file.money(it.amount()),
                        it.vatPercent(),
                        file.currency(),
                        it.orderId(),
                        it.reference(),
                        file.texts().of(it.method()),
                        it.country(),
                        file.texts().export(it.isExport()),
                        numbers.take(it));
                sums.merge(it.kind(), new Sum(it.amount(), it.vat()), Sum::plus);
            }
            lines(batch, lines);
        }
        file.sheet("sheet.sums", List.of(KIND, NET, VAT, GROSS, CURRENCY));
        for (var kind : Kind.values()) {
            boolean isRare = kind == Kind.REVERSAL || kind == Kind.REBOOKING;
            if (!isRare || sums.containsKey(kind)) {
                sum(nameOf(kind), sums.getOrDefault(kind, Sum.ZERO));
            }
        }
        sum(file.texts().of("cell.total"), sums.values().stream().reduce(Sum.ZERO, Sum::plus));
    }

    private void sum(String name, Sum sum) throws IOException {
        file.row(
                name,
                file.money(sum.gross() - sum.vat()),
                file.money(sum.vat()),
                file.money(sum.gross()),
                file.currency());
    }

    /// Writes the sheet that the merchant compares with the till and the bank account.
    void recordedByStaff(List<RecordedMoney> recorded) throws IOException {
        file.sheet(
                "sheet.recordedByStaff",
                List.of(AT, KIND, ORDER_NUMBER, MEANS, GROSS, CURRENCY, RECORDED_BY, ORDER_ID));
        for (var it : recorded) {
            file.row(
                    it.at(),
                    file.texts().of("recorded." + it.kind()),
                    it.orderId().number(),
                    it.means() == null ? it.note() : file.texts().of("means." + it.means()),
                    file.money(it.amount()),
                    file.currency(),
                    it.recordedBy(),
                    it.orderId());
        }
    }

    /// Writes a row for each wine and each delivery that a movement was for.
    public void lines() throws IOException {
        beginLines();
        for (var batch : Prefetch.oneAhead(ledger.batches())) {
            file.names().lookUpBuyers(batch.stream().map(Booking::customerId));
            lines(batch, file);
        }
    }

    private void beginLines() throws IOException {
        file.sheet(
                "sheet.lines",
                List.of(
                        AT,
                        KIND,
                        ORDER_NUMBER,
                        BUYER,
                        SKU,
                        WINE,
                        QUANTITY,
                        BOTTLES,
                        UNIT_PRICE,
                        DISCOUNT,
                        NET,
                        VAT,
                        GROSS,
                        VAT_RATE,
                        ORDER_ID,
                        COUNTRY,
                        EXPORT));
    }

    private void lines(List<Booking> batch, RowSink sheet) throws IOException {
        file.names()
                .lookUpSkus(
                        batch.stream()
                                .flatMap(it -> it.lines().stream())
                                .map(Booking.Line::subject)
                                .filter(Wine.class::isInstance)
                                .map(it -> ((Wine) it).id()));
        for (var booking : batch) {
            for (var line : booking.lines()) {
                line(booking, line, sheet);
            }
        }
    }

    private void line(Booking booking, Booking.Line line, RowSink sheet) throws IOException {
        var wine = line.subject() instanceof Wine it ? it : null;
        sheet.row(
                booking.at(),
                nameOf(booking.kind()),
                booking.orderId().number(),
                file.buyer(booking.customerId()),
                wine == null ? null : file.names().sku(wine.id()),
                nameOf(line.subject()),
                wine == null ? null : line.units(),
                wine == null ? null : line.bottles(),
                wine == null ? null : file.money(wine.unitPrice()),
                wine == null ? null : file.money(line.discount()),
                file.money(line.amount() - line.vat()),
                file.money(line.vat()),
                file.money(line.amount()),
                booking.vatPercent(),
                booking.orderId(),
                booking.country(),
                file.texts().export(booking.isExport()));
    }

    public String nameOf(AmountBreakdown.Subject subject) {
        return switch (subject) {
            case Wine wine -> file.texts().of(wine.title());
            case NoWine.DELIVERY -> file.texts().delivery();
            case NoWine.OTHER -> file.texts().of("cell.otherAmounts");
        };
    }

    private String nameOf(Kind kind) {
        return switch (kind) {
            case PAYMENT -> file.texts().of("cell.payment");
            case CORRECTION -> file.texts().of("cell.correction");
            case REFUND -> file.texts().of("cell.refund");
            case REFUND_BY_STAFF -> file.texts().of("cell.refundPaidByStaff");
            case CHARGEBACK -> file.texts().of("cell.chargeback");
            case REVERSAL -> file.texts().of("cell.reversal");
            case REBOOKING -> file.texts().of("cell.rebooking");
        };
    }

    private record Sum(long gross, long vat) {

        static final Sum ZERO = new Sum(0, 0);

        Sum plus(Sum other) {
            return new Sum(Math.addExact(gross, other.gross), Math.addExact(vat, other.vat));
        }
    }
}
