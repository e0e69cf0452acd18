package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads all quantities of a file with the decimal mark that the merchant has chosen, because
/// `3.000` is three to one till and three thousand to another.
///
/// @param columns the 0-based columns of the fields that are [ImportField.Content#QUANTITY]
/// @param mark null while the merchant has not chosen one
record QuantityColumns(List<Integer> columns, @Nullable DecimalMark mark) {

    /// Returns the first of the rows that has a quantity whose value depends on the mark.
    Optional<AmbiguousCell> firstAmbiguous(List<SpreadsheetReader.Row> rows) {
        return rows.stream()
                .flatMap(row ->
                        columns.stream()
                                .filter(it -> isAmbiguous(row, it))
                                .map(it -> new AmbiguousCell(row.number(), row.cell(it))))
                .findFirst();
    }

    /// Returns the digits of a whole number that the mark decides, and any other cell as it is.
    String read(SpreadsheetReader.Row row, int column) {
        var cell = row.cell(column);
        return mark != null && isAmbiguous(row, column)
                ? NumberReader.wholeNumber(cell, mark).map(String::valueOf).orElse(cell)
                : cell;
    }

    boolean awaitsMark(SpreadsheetReader.Row row, int column) {
        return mark == null && columns.contains(column) && isAmbiguous(row, column);
    }

    private static boolean isAmbiguous(SpreadsheetReader.Row row, int column) {
        return !row.fractions().contains(column) && NumberReader.dependsOnMark(row.cell(column));
    }

    record AmbiguousCell(int row, String text) {}
}
