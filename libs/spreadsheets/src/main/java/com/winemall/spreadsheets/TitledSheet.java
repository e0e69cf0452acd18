package com.winemall.spreadsheets;

import com.winemall.starter.secret.Sha256;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The rows of a file, split into the header row and the data rows.
///
/// @param body the data rows of all chosen sheets, without repetitions of the header row
/// @param titles the header row, with number 0 and no cells if the file has none
/// @param width the number of columns
record TitledSheet(
        Spreadsheet file,
        SpreadsheetReader.Row titles,
        List<SpreadsheetReader.Row> body,
        int width) {

    /// The titles are looked for in this many rows, because a heading may stand above them.
    static final int TOP_ROWS = 30;

    static final SpreadsheetReader.Row NO_TITLES = new SpreadsheetReader.Row(0, List.of());

    /// @throws ProblemException `INVALID_REQUEST` if a further sheet lacks the header row
    static TitledSheet of(Spreadsheet file, SpreadsheetReader.Row titles) {
        var body = file.readSheets().stream().flatMap(it -> body(it, titles)).toList();
        FileLimit.ROWS.check(body.size());
        return new TitledSheet(file, titles, body, Math.max(width(body), titles.cells().size()));
    }

    /// A printed list repeats its titles on each page, and files that were joined repeat them too.
    private static Stream<SpreadsheetReader.Row> body(
            Spreadsheet.Sheet sheet, SpreadsheetReader.Row titles) {
        if (titles.equals(NO_TITLES)) {
            return sheet.rows().stream();
        }
        int header = headerNumber(sheet, titles);
        return sheet.rows().stream().filter(it -> it.number() > header && !repeats(it, titles));
    }

    private static int headerNumber(Spreadsheet.Sheet sheet, SpreadsheetReader.Row titles) {
        return sheet.rows().stream()
                .filter(it -> it.number() >= titles.number() && repeats(it, titles))
                .findFirst()
                .orElseThrow(SpreadsheetError.DIFFERENT_SHEETS::problem)
                .number();
    }

    /// Returns a sheet's rows down to its header row.
    List<SpreadsheetReader.Row> heading(Spreadsheet.Sheet sheet) {
        int header = hasTitles() ? headerNumber(sheet, titles) : 0;
        return sheet.rows().stream().takeWhile(it -> it.number() <= header).toList();
    }

    private static boolean repeats(SpreadsheetReader.Row row, SpreadsheetReader.Row titles) {
        return row.cells().size() == titles.cells().size()
                && IntStream.range(0, row.cells().size())
                        .allMatch(it -> row.cell(it).equalsIgnoreCase(titles.cell(it)));
    }

    private static int width(List<SpreadsheetReader.Row> rows) {
        return rows.stream().mapToInt(it -> it.cells().size()).max().orElse(0);
    }

    /// Returns the key under which the merchant's choices for such a file are saved.
    String key() {
        return hasTitles() ? fingerprint(titles) : keyWithoutTitles(file);
    }

    static String keyWithoutTitles(Spreadsheet file) {
        return width(file.rows()) + " columns";
    }

    boolean hasTitles() {
        return titles.number() > 0;
    }

    /// Returns the cells of a column that are not empty.
    Stream<String> values(int column) {
        return body.stream().map(it -> it.cell(column)).filter(it -> !it.isEmpty());
    }

    boolean hasValues(int column) {
        return values(column).findAny().isPresent();
    }

    /// Returns a key that is equal for rows with the same titles in the same order.
    static String fingerprint(SpreadsheetReader.Row titles) {
        return HexFormat.of()
                .formatHex(Sha256.of(String.join("\t", titles.cells()).toLowerCase(Locale.ROOT)));
    }
}
