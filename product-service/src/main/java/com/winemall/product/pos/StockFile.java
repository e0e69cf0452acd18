package com.winemall.product.pos;

import static java.util.stream.Collectors.joining;

import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.secret.Sha256;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the rows of a POS export.
final class StockFile {

    static final ImportLayout LAYOUT =
            ImportLayout.of(
                    "stock",
                    ImportField.optional(
                            "sku",
                            "Variant SKU",
                            "Item number",
                            "Item code",
                            "Product code",
                            "상품코드",
                            "품목코드",
                            "Code article",
                            "Artikelnummer"),
                    ImportField.optional("barcode", "EAN", "UPC", "GTIN", "바코드", "Code-barres"),
                    ImportField.required(
                            "quantity",
                            "Qty",
                            "Count",
                            "Counted",
                            "Difference",
                            "Sold",
                            "On hand",
                            "Stock",
                            "수량",
                            "판매수량",
                            "실사수량",
                            "재고수량",
                            "현재고",
                            "재고",
                            "Quantité",
                            "Bestand"),
                    ImportField.optional(
                            "receipt",
                            "Receipt number",
                            "Transaction ID",
                            "영수증번호",
                            "거래번호",
                            "Ticket"),
                    ImportField.optional("time", "Sold at", "Timestamp", "판매일시", "거래일시"));

    static final int REFERENCE_MAX = 100;

    /// A mark before three digits may separate thousands, so `1.000` is not read as 1.
    private static final Pattern WHOLE = Pattern.compile("([+-]?\\d{1,6})([.,]00?)?");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm[:ss][.SSS][XXX]", Locale.ROOT);

    private StockFile() {}

    static List<UpdateLine> count(MappedFile file, Instant at) {
        return file.rows().stream()
                .map(row ->
                        new UpdateLine(
                                row.number(), wineOf(row), quantityOf(row, 1), at.toString(), at))
                .toList();
    }

    /// A row's time is part of its reference, because many POS systems number their receipts anew
    /// each day.
    ///
    /// @param sign the quantity multiplier: -1 if the file lists sold units as positive numbers
    /// @param reference the reference for rows without a receipt; null to derive it from the file
    ///   content
    /// @param at the default for rows without a time
    static List<UpdateLine> differences(
            MappedFile file, int sign, @Nullable String reference, Instant at, ZoneId zone) {
        var ofFile = reference == null || reference.isBlank() ? fingerprint(file) : reference;
        List<UpdateLine> lines = new ArrayList<>();
        for (var row : file.rows()) {
            var receipt = row.get("receipt").isEmpty() ? ofFile : row.get("receipt");
            var time = timeOf(row.get("time"), zone);
            boolean isReadable =
                    receipt.length() <= REFERENCE_MAX
                            && (time.isPresent() || row.get("time").isEmpty());
            lines.add(
                    new UpdateLine(
                            row.number(),
                            wineOf(row),
                            isReadable ? quantityOf(row, sign) : null,
                            time.map(it -> receipt + " " + it).orElse(receipt),
                            time.orElse(at)));
        }
        return lines;
    }

    /// The format of the file and the order of its rows make no difference.
    private static String fingerprint(MappedFile file) {
        var content =
                file.rows().stream()
                        .map(row ->
                                LAYOUT.fields().stream()
                                        .map(it -> row.get(it.name()))
                                        .collect(joining("\t")))
                        .sorted()
                        .collect(joining("\n"));
        return HexFormat.of().formatHex(Sha256.of(content), 0, 8);
    }

    private static WineNumber wineOf(MappedFile.Row row) {
        return new WineNumber(null, row.get("sku"), row.get("barcode"));
    }

    private static @Nullable Integer quantityOf(MappedFile.Row row, int sign) {
        var whole = WHOLE.matcher(row.get("quantity"));
        return whole.matches() ? sign * Integer.parseInt(whole.group(1)) : null;
    }

    private static Optional<Instant> timeOf(String cell, ZoneId zone) {
        if (cell.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(TIME.withZone(zone).parse(cell.replace('T', ' '), Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
