package com.winemall.product.pos;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.MappedFile;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the first rows of a POS export as [StockFile] reads them.
final class StockFileValues {

    private StockFileValues() {}

    static List<FileValues> of(MappedFile file, ZonedDateTime now, String country) {
        var rows = file.rows().stream().collect(Collectors.toMap(MappedFile.Row::number, it -> it));
        return StockFile.differences(file, 1, "", now.toInstant(), now, country).stream()
                .limit(FileValues.ROWS_MAX)
                .flatMap(line ->
                        Stream.ofNullable(rows.get(line.line())).map(row -> of(row, line, now)))
                .toList();
    }

    private static FileValues of(MappedFile.Row row, UpdateLine line, ZonedDateTime now) {
        var cause = line.unreadable() == null ? null : line.unreadable().cause();
        boolean hasOwnTime = !line.at().equals(now.toInstant());
        var values =
                FileValues.of(row)
                        .with("sku", row.get("sku"))
                        .with("barcode", row.get("barcode"))
                        .with("quantity", cause == Cause.QUANTITY ? null : line.quantity())
                        .with("receipt", cause == Cause.RECEIPT ? null : row.get("receipt"))
                        .with("time", hasOwnTime ? line.at() : null);
        return (hasOwnTime ? values : values.with("date", null)).build();
    }
}
