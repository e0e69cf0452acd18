package com.winemall.spreadsheets;

import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Decides how the rows of a file are read. The merchant's choice comes first, then the choice for
/// an earlier file with the same titles, and then a guess. Pure: no I/O.
public final class ColumnMapping {

    private ColumnMapping() {}

    /// Reads a file as [ColumnChoiceService#read] does when no choice is saved.
    public static MappedFile read(
            ImportLayout layout, List<SpreadsheetReader.Row> rows, ColumnChoice choice) {
        return map(layout, rows, choice, Map.of()).checked();
    }

    /// @param savedMappings the saved column mappings, by header fingerprint
    static MappedFile map(
            ImportLayout layout,
            List<SpreadsheetReader.Row> rows,
            ColumnChoice choice,
            Map<String, String> savedMappings) {
        var guesser = new ColumnGuesser(layout);
        var titles =
                choice.titleRow() != null
                        ? row(rows, choice.titleRow())
                        : top(rows).stream()
                                .filter(it ->
                                        savedMappings.containsKey(TitledSheet.fingerprint(it)))
                                .findFirst()
                                .orElseGet(() -> guesser.titles(top(rows)));
        var sheet = TitledSheet.of(rows, titles);
        if (choice.columns() != null) {
            return new MappedFile(
                    layout,
                    sheet,
                    chosen(layout, sheet, choice.columns()),
                    MappedFile.Origin.CHOSEN,
                    choice);
        }
        var earlier = savedMappings.get(TitledSheet.fingerprint(titles));
        if (earlier == null) {
            return new MappedFile(
                    layout, sheet, guesser.columns(sheet), MappedFile.Origin.GUESSED, choice);
        }
        var columns = ColumnChoice.parse(earlier);
        // The choice may be from another version of the import, or name a column without a title.
        columns.entrySet()
                .removeIf(it -> !layout.has(it.getKey()) || it.getValue() >= sheet.width());
        return new MappedFile(layout, sheet, columns, MappedFile.Origin.SAVED, choice);
    }

    static List<SpreadsheetReader.Row> top(List<SpreadsheetReader.Row> rows) {
        return rows.subList(0, Math.min(rows.size(), TitledSheet.TOP_ROWS));
    }

    private static SpreadsheetReader.Row row(List<SpreadsheetReader.Row> rows, int number) {
        return Stream.concat(Stream.of(TitledSheet.NO_TITLES), rows.stream())
                .filter(it -> it.number() == number)
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.invalid(
                                "titleRow", "must be the number of a row with text, or 0"));
    }

    private static Map<String, Integer> chosen(
            ImportLayout layout, TitledSheet sheet, String text) {
        var columns = ColumnChoice.parse(text);
        columns.forEach((field, column) -> {
            if (!layout.has(field)) {
                var fieldNames = layout.fields().stream().map(ImportField::name).toList();
                throw ProblemException.invalid(
                        "columns", "must name only the fields " + String.join(", ", fieldNames));
            }
            if (column >= sheet.width()) {
                throw ProblemException.invalid(
                        "columns",
                        "must not name a column after the file's last, which is " + sheet.width());
            }
        });
        return columns;
    }
}
