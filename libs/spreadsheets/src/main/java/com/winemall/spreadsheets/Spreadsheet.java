package com.winemall.spreadsheets;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// An uploaded file, as [SpreadsheetReader] has read it.
///
/// @param sheets the sheets that have any text. A text file has one, without a name
/// @param charset the encoding of a text file; null for a workbook
/// @param separator the separator of a text file; null for a workbook
@RecordBuilder
public record Spreadsheet(
        List<Sheet> sheets, @Nullable Charset charset, @Nullable CellSeparator separator)
        implements SpreadsheetBuilder.With {

    /// Returns the rows of all sheets that were read.
    public List<SpreadsheetReader.Row> rows() {
        return readSheets().stream().flatMap(it -> it.rows().stream()).toList();
    }

    /// Changes the rows of each sheet, for a format that is no plain table.
    public Spreadsheet mapRows(UnaryOperator<List<SpreadsheetReader.Row>> change) {
        return withSheets(
                sheets.stream()
                        .map(it ->
                                new Sheet(
                                        it.number(),
                                        it.name(),
                                        it.firstRow(),
                                        change.apply(it.rows())))
                        .toList());
    }

    List<Sheet> readSheets() {
        return sheets.stream().filter(it -> it.firstRow() != null).toList();
    }

    /// Returns the rows in which the header row is looked for, because a heading may stand above
    /// it.
    List<SpreadsheetReader.Row> topRows() {
        return readSheets().getFirst().rows().stream().limit(TitledSheet.TOP_ROWS).toList();
    }

    /// @param number the position in the workbook, from 1
    /// @param firstRow the number that the sheet's row 1 has in the import, because the numbers
    ///   continue from one sheet to the next; null if the sheet was not read
    public record Sheet(
            int number,
            String name,
            @Nullable Integer firstRow,
            List<SpreadsheetReader.Row> rows) {}
}
