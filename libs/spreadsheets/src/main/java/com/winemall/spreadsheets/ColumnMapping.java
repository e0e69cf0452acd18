package com.winemall.spreadsheets;

import com.winemall.starter.web.ProblemException;
import java.util.Map;
import java.util.stream.Stream;

/// Decides how the rows of a file are read. The merchant's choice comes first, then the choice for
/// an earlier file with the same titles, and then a guess. Pure: no I/O.
public final class ColumnMapping {

    private ColumnMapping() {}

    /// Reads a file as [ColumnChoiceService#read] does when no choice is saved.
    public static MappedFile read(ImportLayout layout, Spreadsheet file, ColumnChoice choice) {
        return map(layout, file, choice, SavedChoices.NONE).checked();
    }

    static MappedFile map(
            ImportLayout layout, Spreadsheet file, ColumnChoice choice, SavedChoices saved) {
        var guesser = new ColumnGuesser(layout);
        var titles =
                choice.titleRow() != null
                        ? row(file, choice.titleRow())
                        : file.topRows().stream()
                                .filter(it ->
                                        saved.columns().containsKey(TitledSheet.fingerprint(it)))
                                .findFirst()
                                .orElseGet(() -> guesser.titles(file.topRows()));
        var sheet = TitledSheet.of(file, titles);
        var completed =
                choice.decimalMark() == null
                        ? choice.withDecimalMark(saved.decimalMarks().get(sheet.key()))
                        : choice;
        if (choice.columns() != null) {
            return new MappedFile(
                    layout,
                    sheet,
                    chosen(layout, sheet, choice.columns()),
                    MappedFile.Origin.CHOSEN,
                    completed);
        }
        var earlier = saved.columns().get(sheet.key());
        if (earlier == null) {
            return new MappedFile(
                    layout, sheet, guesser.columns(sheet), MappedFile.Origin.GUESSED, completed);
        }
        var columns = ColumnChoice.parse(earlier);
        // The choice may be from another version of the import, or name a column without a title.
        columns.entrySet()
                .removeIf(it -> !layout.has(it.getKey()) || it.getValue() >= sheet.width());
        return new MappedFile(layout, sheet, columns, MappedFile.Origin.SAVED, completed);
    }

    private static SpreadsheetReader.Row row(Spreadsheet file, int number) {
        var rows = file.readSheets().getFirst().rows();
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
