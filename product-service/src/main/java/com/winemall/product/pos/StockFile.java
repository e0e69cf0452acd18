package com.winemall.product.pos;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.NumberReader;
import com.winemall.starter.web.ProblemException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Reads the rows of a POS export.
final class StockFile {

    static final ImportLayout LAYOUT =
            ImportLayout.of(
                            "stock",
                            ImportField.optional("sku"),
                            ImportField.optional("barcode"),
                            ImportField.required("quantity")
                                    .withContent(ImportField.Content.QUANTITY),
                            ImportField.optional("receipt"),
                            ImportField.optional("time").withContent(ImportField.Content.DATE),
                            ImportField.optional("date").withContent(ImportField.Content.DATE))
                    .askingAboutCancelledRows();

    static final int REFERENCE_MAX = 100;

    /// The fields that make up a row. A footer may have a text in the column of dates.
    private static final List<String> CONTENT =
            List.of("sku", "barcode", "quantity", "receipt", "time");

    private StockFile() {}

    /// @throws ProblemException `INVALID_REQUEST` if a column is mapped that a count cannot use
    static List<UpdateLine> count(MappedFile file, Instant at) {
        if (Stream.of("receipt", "time", "date").anyMatch(file::has)) {
            throw ProblemException.invalid(
                    "columns",
                    "must not include receipt, time or date for a count, whose time is the parameter at");
        }
        return rowsOf(file).stream().map(row -> line(row, 1, at.toString(), at)).toList();
    }

    /// A row's day or time is part of its reference, because many POS systems number their receipts
    /// anew each day.
    ///
    /// @param sign the quantity multiplier: -1 if the file lists sold units as positive numbers
    /// @param at the time of the whole file
    /// @param now the current time in the shop's zone
    /// @param country the shop's country, whose order of day and month its POS is likely to use
    static List<UpdateLine> differences(
            MappedFile file,
            int sign,
            Upload upload,
            Instant at,
            ZonedDateTime now,
            String country) {
        var rows = rowsOf(file);
        var times = new TimeColumns(rows, upload.day(), now, country);
        return rows.stream().map(row -> difference(row, sign, upload, at, times)).toList();
    }

    private static UpdateLine difference(
            MappedFile.Row row, int sign, Upload upload, Instant at, TimeColumns times) {
        var receipt = row.get("receipt");
        var reading = times.read(row);
        var period = reading.period();
        boolean isOfSalesDay = receipt.isEmpty() && upload.day() != null;
        var name = receipt.isEmpty() ? upload.name() : receipt;
        // The name of a sales day has its date already.
        boolean needsPeriod = !isOfSalesDay || !Objects.equals(period, times.ofFile());
        var line =
                line(
                        row,
                        sign,
                        period != null && needsPeriod ? name + " " + period.text() : name,
                        period == null ? at : period.time(at));
        var unreadable =
                receipt.length() > REFERENCE_MAX || ReceiptKey.isRounded(receipt)
                        ? UnreadableCell.of(Cause.RECEIPT, receipt)
                        : reading.unreadable();
        return line.with()
                .receiptKey(isOfSalesDay ? null : ReceiptKey.of(name))
                .period(period)
                .unreadable(line.unreadable() == null ? unreadable : line.unreadable())
                .build();
    }

    /// Whether only a day or a reference can tell if the file was imported before.
    static boolean lacksReceipts(MappedFile file) {
        return !file.has("receipt")
                || file.rows().stream()
                        .filter(row -> !row.get("sku").isEmpty() || !row.get("barcode").isEmpty())
                        .anyMatch(row -> row.get("receipt").isEmpty());
    }

    private static List<MappedFile.Row> rowsOf(MappedFile file) {
        return file.rows().stream()
                .filter(row -> CONTENT.stream().anyMatch(it -> !row.get(it).isEmpty()))
                .toList();
    }

    private static UpdateLine line(MappedFile.Row row, int sign, String reference, Instant at) {
        var wine = new WineNumber(null, row.get("sku"), row.get("barcode"));
        var quantity = NumberReader.wholeNumber(row.get("quantity"));
        return UpdateLine.undated(row.number(), wine, sign * quantity.orElse(0), reference, at)
                .withUnreadable(
                        quantity.isEmpty()
                                ? UnreadableCell.of(Cause.QUANTITY, row.get("quantity"))
                                : null);
    }
}
