package com.winemall.product.pos;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.spreadsheets.cells.NumberReader;
import com.winemall.spreadsheets.cells.TimeReader;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

    /// The fields that make up a row. `date` only completes a `time` that has no date.
    private static final List<String> CONTENT =
            List.of("sku", "barcode", "quantity", "receipt", "time");

    private StockFile() {}

    static List<UpdateLine> count(MappedFile file, Instant at) {
        return rowsOf(file).stream()
                .map(row -> line(row, 1, at.toString(), null, at, null))
                .toList();
    }

    /// A row's time is part of its reference, because many POS systems number their receipts anew
    /// each day.
    ///
    /// @param sign the quantity multiplier: -1 if the file lists sold units as positive numbers
    /// @param reference the reference for rows without a receipt
    /// @param at the default for rows without a time
    /// @param now the current time in the shop's zone
    /// @param country the shop's country, whose order of day and month its POS is likely to use
    static List<UpdateLine> differences(
            MappedFile file,
            int sign,
            String reference,
            Instant at,
            ZonedDateTime now,
            String country) {
        var rows = rowsOf(file);
        // The clock of a POS may be fast, or in another zone.
        var dates =
                DateReader.ofRecentColumn(
                        rows.stream().map(StockFile::dateAndTime).distinct().toList(),
                        now.toLocalDate().plusDays(1),
                        country);
        List<UpdateLine> lines = new ArrayList<>();
        Map<String, Optional<Instant>> times = new HashMap<>();
        for (var row : rows) {
            var receipt = row.get("receipt");
            var written = dateAndTime(row);
            var time =
                    times.computeIfAbsent(
                            written,
                            it ->
                                    TimeReader.find(it)
                                            .flatMap(_ -> dates.instant(it, now.getZone())));
            UnreadableCell unreadable = null;
            if (receipt.length() > REFERENCE_MAX || ReceiptKey.isRounded(receipt)) {
                unreadable = UnreadableCell.of(Cause.RECEIPT, receipt);
            } else if (time.isEmpty() && !written.isEmpty()) {
                unreadable =
                        UnreadableCell.of(
                                dates.isAmbiguous(written) ? Cause.AMBIGUOUS_DATE : Cause.TIME,
                                written);
            }
            var ofRow =
                    (receipt.isEmpty() ? reference : receipt) + time.map(it -> " " + it).orElse("");
            var key = receipt.isEmpty() ? null : ReceiptKey.of(receipt, time.orElse(null));
            lines.add(line(row, sign, ofRow, key, time.orElse(at), unreadable));
        }
        return lines;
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

    private static String dateAndTime(MappedFile.Row row) {
        var time = row.get("time");
        return TimeReader.isAtStartOf(time) ? (row.get("date") + " " + time).strip() : time;
    }

    private static UpdateLine line(
            MappedFile.Row row,
            int sign,
            String reference,
            @Nullable String receiptKey,
            Instant at,
            @Nullable UnreadableCell other) {
        var wine = new WineNumber(null, row.get("sku"), row.get("barcode"));
        var quantity = NumberReader.wholeNumber(row.get("quantity"));
        var unreadable =
                quantity.isEmpty() ? UnreadableCell.of(Cause.QUANTITY, row.get("quantity")) : other;
        return new UpdateLine(
                row.number(),
                wine,
                sign * quantity.orElse(0),
                reference,
                receiptKey,
                at,
                unreadable);
    }
}
