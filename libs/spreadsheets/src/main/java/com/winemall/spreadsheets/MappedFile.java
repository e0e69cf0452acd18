package com.winemall.spreadsheets;

import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellReference;

/// A file with a column mapping. Its rows give the cells of those columns. Only [Row#all],
/// [Row#under], [Row#cell] and [Row#cells] look into others.
public final class MappedFile {

    /// The replacement character, which stands for a letter that could not be decoded.
    static final char LOST_LETTER = '\uFFFD';

    private final ImportLayout layout;
    private final TitledSheet sheet;
    private final Map<String, Integer> columns;
    private final Origin origin;
    private final Map<String, List<Integer>> titledColumns = new HashMap<>();

    /// @param columns the 0-based column index of each mapped field
    MappedFile(
            ImportLayout layout, TitledSheet sheet, Map<String, Integer> columns, Origin origin) {
        this.layout = layout;
        this.sheet = sheet;
        this.columns = columns;
        this.origin = origin;
    }

    /// Returns the rows below the header row that have a text in any chosen column.
    public List<Row> rows() {
        return sheet.body().stream()
                .filter(row -> columns.values().stream().anyMatch(it -> !row.cell(it).isEmpty()))
                .map(Row::new)
                .toList();
    }

    /// Also returns the rows that have a text only in other columns, for an import that names them.
    public List<Row> allRows() {
        return sheet.body().stream().map(Row::new).toList();
    }

    /// Whether the field has a column.
    public boolean has(String field) {
        return columns.containsKey(field);
    }

    /// Returns whether the merchant has chosen the columns, for this file or an earlier one.
    public boolean isConfirmed() {
        return origin != Origin.GUESSED;
    }

    /// Returns the field's column, and each unmapped column that has one of its titles. This is for
    /// a value that an import must not overlook.
    ///
    /// @return 0-based indexes, without those of empty columns
    public List<Integer> columnsFor(String field) {
        var unmapped =
                new ColumnGuesser(layout)
                        .titledAs(field, sheet).stream().filter(it -> !columns.containsValue(it));
        return Stream.concat(Stream.ofNullable(columns.get(field)), unmapped)
                .filter(sheet::hasValues)
                .toList();
    }

    /// Returns a column's title, or its letters if it has none.
    ///
    /// @param column the 0-based column index
    public String nameOf(int column) {
        var title = sheet.titles().cell(column);
        return title.isEmpty() ? CellReference.convertNumToColString(column) : title;
    }

    /// Returns the title of the field's column as the file has it. It is empty if the field has no
    /// column, or the column has no title.
    public String title(String field) {
        return sheet.titles().cell(columns.getOrDefault(field, -1));
    }

    /// Returns the titles of all columns, by which an import can detect which application wrote the
    /// file.
    public List<String> titles() {
        return sheet.titles().cells();
    }

    /// Returns a key that is equal for files with the same titles; empty if the file has none.
    public Optional<String> fingerprint() {
        return sheet.hasTitles()
                ? Optional.of(TitledSheet.fingerprint(sheet.titles()))
                : Optional.empty();
    }

    /// Names the columns that have values and are not read: by their titles, or else by their
    /// letters.
    public List<String> columnsSkipped() {
        return IntStream.range(0, sheet.width())
                .filter(it -> !columns.containsValue(it) && sheet.hasValues(it))
                .mapToObj(this::nameOf)
                .toList();
    }

    /// @throws ProblemException `INVALID_REQUEST` if a required field has no column, or letters of
    ///   a chosen cell are lost
    MappedFile checked() {
        var missing =
                layout.fields().stream()
                        .filter(it -> it.isRequired() && !has(it.name()))
                        .map(it ->
                                new InvalidField(
                                        origin == Origin.CHOSEN ? "columns" : "body",
                                        "must have a column for "
                                                + it.name()
                                                + ": give it that title, or choose it with the parameter columns"))
                        .toList();
        if (!missing.isEmpty()) {
            throw ProblemException.invalid(missing);
        }
        if (layout.rejectsLostLetters()) {
            for (var row : rows()) {
                if (!row.fieldsWithLostLetters().isEmpty()) {
                    throw SpreadsheetError.DAMAGED_TEXT.problemInRow(row.number());
                }
            }
        }
        return this;
    }

    ImportLayout layout() {
        return layout;
    }

    TitledSheet sheet() {
        return sheet;
    }

    Map<String, Integer> columns() {
        return columns;
    }

    Origin origin() {
        return origin;
    }

    /// Where the columns come from.
    enum Origin {
        CHOSEN,
        SAVED,
        GUESSED
    }

    /// A row below the header row.
    public final class Row {

        private final SpreadsheetReader.Row cells;

        private Row(SpreadsheetReader.Row cells) {
            this.cells = cells;
        }

        /// Returns the number that a spreadsheet shows for the row, from 1.
        public int number() {
            return cells.number();
        }

        /// Returns an empty text if the cell is empty, or the field has no column.
        public String get(String field) {
            return cells.cell(columns.getOrDefault(field, -1));
        }

        /// Returns the cell under this title, whether its column is chosen or not; empty if the
        /// file has no such title.
        public String under(String title) {
            return cells.cell(titles().indexOf(title));
        }

        /// @param column the 0-based column index, as [MappedFile#columnsFor] returns it
        public String cell(int column) {
            return cells.cell(column);
        }

        /// Returns the cells of all columns, whether they are chosen or not.
        public List<String> cells() {
            return cells.cells();
        }

        /// Returns the texts in the field's column and in all others with one of its titles,
        /// whether they are chosen or not. This is for a value that an import must not overlook.
        public List<String> all(String field) {
            var titled =
                    titledColumns.computeIfAbsent(
                            field, _ -> new ColumnGuesser(layout).titledAs(field, sheet));
            return Stream.concat(Stream.of(get(field)), titled.stream().map(cells::cell))
                    .filter(it -> !it.isEmpty())
                    .distinct()
                    .toList();
        }

        /// Returns the fields whose cells have the replacement character U+FFFD.
        public List<String> fieldsWithLostLetters() {
            return columns.keySet().stream()
                    .filter(it -> get(it).indexOf(LOST_LETTER) >= 0)
                    .toList();
        }
    }
}
