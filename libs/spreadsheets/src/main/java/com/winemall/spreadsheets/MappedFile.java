package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.SerialDates;
import com.winemall.starter.web.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellReference;

/// A file with a column mapping. Its rows give the cells of those columns. Only [Row#all],
/// [Row#under], [Row#cell] and [Row#cells] look into others. The rows that the merchant skips are
/// only in [#skippedRows].
public final class MappedFile {

    /// The replacement character, which stands for a letter that could not be decoded, or a jumble
    /// such as `±è¹Î`, which is what Korean looks like in Windows-1252.
    private static final Pattern LOST_LETTERS =
            Pattern.compile("\uFFFD|(?=[¡-þ]{4}).{0,2}(?:[¡-¿][À-þ]|[À-þ][¡-¿])");

    private final ImportLayout layout;
    private final TitledSheet sheet;
    private final Map<String, Integer> columns;
    private final Origin origin;
    private final ColumnChoice choice;
    private final Map<String, ImportField.Content> contents;
    private final QuantityColumns quantities;
    private final Map<String, Integer> skippedGroups;
    private final List<Row> kept;
    private final List<Row> skipped;
    private final Map<String, List<Integer>> titledColumns = new HashMap<>();

    /// @param columns the 0-based column index of each mapped field
    MappedFile(
            ImportLayout layout,
            TitledSheet sheet,
            Map<String, Integer> columns,
            Origin origin,
            ColumnChoice choice) {
        this.layout = layout;
        this.sheet = sheet;
        this.columns = columns;
        this.origin = origin;
        this.choice = choice;
        this.contents =
                layout.fields().stream()
                        .collect(Collectors.toMap(ImportField::name, ImportField::content));
        this.quantities =
                new QuantityColumns(
                        columns.entrySet().stream()
                                .filter(it ->
                                        contents.get(it.getKey()) == ImportField.Content.QUANTITY)
                                .map(Map.Entry::getValue)
                                .toList(),
                        choice.decimalMark());
        this.skippedGroups = choice.skippedGroups();
        if (skippedGroups.values().stream().anyMatch(it -> it >= sheet.width())) {
            throw ProblemException.invalid(
                    "skipRows",
                    "must not name a column after the file's last, which is " + sheet.width());
        }
        var rows =
                sheet.body().stream()
                        .map(Row::new)
                        .collect(Collectors.partitioningBy(this::isSkipped));
        this.kept = List.copyOf(rows.getOrDefault(false, List.of()));
        this.skipped = List.copyOf(rows.getOrDefault(true, List.of()));
    }

    private boolean isSkipped(Row row) {
        return skippedGroups.values().stream()
                .anyMatch(it -> skippedGroups.containsKey(RowGroup.id(it, row.cell(it))));
    }

    /// Returns the rows below the header row that have a text in any chosen column.
    public List<Row> rows() {
        return kept.stream()
                .filter(row -> columns.values().stream().anyMatch(it -> !row.cell(it).isEmpty()))
                .toList();
    }

    /// Returns the rows that a preview shows.
    public List<Row> firstRows() {
        return rows().stream().limit(FileValues.ROWS_MAX).toList();
    }

    /// Returns the rows above the header row of each sheet, and that row, by the sheet's first row
    /// number.
    public Map<Integer, List<SpreadsheetReader.Row>> headings() {
        return sheet.file().readSheets().stream()
                .collect(
                        Collectors.toMap(
                                it -> Objects.requireNonNull(it.firstRow()), sheet::heading));
    }

    /// Returns the field's cells that have a decimal point only because the workbook stores them as
    /// numbers. No choice of a decimal mark applies to them.
    public Set<String> numericCells(String field) {
        int column = columns.getOrDefault(field, -1);
        return kept.stream()
                .filter(it -> it.isNumeric(field))
                .map(it -> it.cell(column))
                .collect(Collectors.toSet());
    }

    /// Also returns the rows that have a text only in other columns, for an import that names them.
    public List<Row> allRows() {
        return kept;
    }

    /// Returns the rows of the groups in [ColumnChoice#skipRows].
    public List<Row> skippedRows() {
        return skipped;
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

    /// @throws ProblemException `INVALID_REQUEST` if the file fails one of the [FileChecks]
    MappedFile checked() {
        new FileChecks(this).requireAll();
        return this;
    }

    Optional<QuantityColumns.AmbiguousCell> firstAmbiguousQuantity() {
        return quantities.firstAmbiguous(kept.stream().map(it -> it.cells).toList());
    }

    /// Returns the file as it is read once the merchant has accepted all proposals.
    MappedFile asProposed(Map<String, Boolean> decisions) {
        var skipRows =
                hasChosenGroups()
                        ? choice.skipRows()
                        : RowGroup.idsOf(groups().filter(it -> proposesToSkip(it, decisions)));
        return new MappedFile(layout, sheet, columns, Origin.CHOSEN, choice.withSkipRows(skipRows));
    }

    /// Returns whether to propose skipping a group.
    ///
    /// @param earlier the merchant's decisions for files with the same titles, by group ID
    boolean proposesToSkip(RowGroup group, Map<String, Boolean> earlier) {
        return hasChosenGroups()
                ? skippedGroups.containsKey(group.id())
                : earlier.getOrDefault(group.id(), isSkippedAtFirst(group));
    }

    /// Adds this file's decisions to the earlier ones. It keeps only those that change a proposal.
    Map<String, Boolean> decisionsAfter(Map<String, Boolean> earlier) {
        var decisions = new HashMap<>(earlier);
        groups().forEach(group -> {
            boolean isSkipped = proposesToSkip(group, earlier);
            decisions.compute(
                    group.id(), (_, _) -> isSkipped == isSkippedAtFirst(group) ? null : isSkipped);
        });
        return decisions;
    }

    private boolean isSkippedAtFirst(RowGroup group) {
        return layout.asksAboutCancelledRows() && group.mayBeCancelled();
    }

    Stream<RowGroup> groups() {
        return IntStream.range(0, sheet.width())
                .filter(it -> !columns.containsValue(it))
                .boxed()
                .flatMap(it -> RowGroup.in(sheet, it).stream());
    }

    boolean hasChosenGroups() {
        return choice.skipRows() != null;
    }

    ColumnChoice choice() {
        return choice;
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
            return read(field, columns.getOrDefault(field, -1));
        }

        /// Whether the field's cell has a decimal point because the workbook stores it as a number.
        public boolean isNumeric(String field) {
            return cells.fractions().contains(columns.getOrDefault(field, -1));
        }

        boolean awaitsDecimalMark(String field) {
            return quantities.awaitsMark(cells, columns.getOrDefault(field, -1));
        }

        private String read(String field, int column) {
            return switch (contents.getOrDefault(field, ImportField.Content.TEXT)) {
                case TEXT -> cells.cell(column);
                case DATE -> SerialDates.expanded(cells.cell(column));
                case QUANTITY -> quantities.read(cells, column);
            };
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
            return Stream.concat(Stream.of(get(field)), titled.stream().map(it -> read(field, it)))
                    .filter(it -> !it.isEmpty())
                    .distinct()
                    .toList();
        }

        /// Returns the fields whose cells were not decoded correctly.
        public List<String> fieldsWithLostLetters() {
            return columns.keySet().stream()
                    .filter(it -> LOST_LETTERS.matcher(get(it)).find())
                    .toList();
        }
    }
}
