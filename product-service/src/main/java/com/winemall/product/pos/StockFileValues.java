package com.winemall.product.pos;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.MappedFile;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the first rows of a POS export as [StockFile] reads them.
final class StockFileValues {

    private StockFileValues() {}

    static List<FileValues> of(MappedFile file, ZonedDateTime now, String country) {
        var rows = file.rows().stream().collect(Collectors.toMap(MappedFile.Row::number, it -> it));
        return StockFile.differences(file, 1, Upload.NONE, now.toInstant(), now, country).stream()
                .limit(FileValues.ROWS_MAX)
                .flatMap(line ->
                        Stream.ofNullable(rows.get(line.line())).map(row -> of(row, line, now)))
                .toList();
    }

    private static FileValues of(MappedFile.Row row, UpdateLine line, ZonedDateTime now) {
        var cause = line.unreadable() == null ? null : line.unreadable().cause();
        var period = line.period();
        var day = period == null ? null : LocalDate.ofInstant(period.from(), now.getZone());
        Temporal time = period == null || period.isDay() ? day : period.from();
        return FileValues.of(row)
                .with("sku", row.get("sku"))
                .with("barcode", row.get("barcode"))
                .with("quantity", cause == Cause.QUANTITY ? null : line.quantity())
                .with("receipt", cause == Cause.RECEIPT ? null : row.get("receipt"))
                .with("time", row.get("time").isEmpty() ? null : time)
                .with("date", row.get("time").isEmpty() ? time : day)
                .build();
    }
}
