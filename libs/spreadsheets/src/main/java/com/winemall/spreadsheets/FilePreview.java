package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// How an import would read a file. A camt file has only `rows` and `values`.
///
/// @param titleRow the header row number, starting at 1; 0 if the file has none
/// @param rows the number of non-empty rows below the header
/// @param remembered whether the mapping was reused from an earlier file
/// @param fields the importable fields
/// @param columns the file's columns
/// @param topRows the first rows, from which the header row can be chosen
/// @param charset the encoding of a text file
/// @param separator the separator of a text file
/// @param sheets a workbook's sheets that have any text
/// @param quantityQuestion present if the value of a quantity depends on the decimal mark
/// @param values the first rows, as the import reads them with these columns, and without the
///   groups that are proposed for skipping
public record FilePreview(
        int titleRow,
        int rows,
        boolean remembered,
        List<FileField> fields,
        List<FileColumn> columns,
        List<FileRow> topRows,
        @Nullable String charset,
        @Nullable CellSeparator separator,
        List<FileSheet> sheets,
        @Nullable QuantityQuestion quantityQuestion,
        List<FileValues> values) {

    private static final int EXAMPLES = 4;
    private static final int EXAMPLE_LENGTH_MAX = 60;

    /// For a format that has no columns.
    public static FilePreview ofValues(int rows, List<FileValues> values) {
        return new FilePreview(
                0, rows, false, List.of(), List.of(), List.of(), null, null, List.of(), null,
                values);
    }

    /// @param decisions whether the merchant has skipped a group before, by its ID
    static FilePreview of(
            MappedFile file,
            Map<String, Boolean> decisions,
            Function<MappedFile, List<FileValues>> values) {
        var proposed = file.asProposed(decisions);
        var sheet = file.sheet();
        var source = sheet.file();
        var charset = source.charset();
        return new FilePreview(
                sheet.titles().number(),
                sheet.body().size(),
                file.origin() == MappedFile.Origin.SAVED,
                file.layout().fields().stream()
                        .map(it -> field(it, file.columns().get(it.name())))
                        .toList(),
                IntStream.range(0, sheet.width())
                        .mapToObj(it -> column(file, it, decisions))
                        .toList(),
                source.topRows().stream()
                        .map(it ->
                                new FileRow(it.number(), shortened(String.join(" · ", it.cells()))))
                        .toList(),
                charset == null ? null : charset.name(),
                source.separator(),
                charset == null ? sheets(file) : List.of(),
                proposed.firstAmbiguousQuantity()
                        .map(it -> QuantityQuestion.of(it.text(), file.choice().decimalMark()))
                        .orElse(null),
                values.apply(proposed));
    }

    private static List<FileSheet> sheets(MappedFile file) {
        boolean isOpen = new FileChecks(file).needsSheets();
        return file.sheet().file().sheets().stream()
                .map(it ->
                        new FileSheet(
                                it.number(), shortened(it.name()), isOpen ? null : it.firstRow()))
                .toList();
    }

    private static FileField field(ImportField field, @Nullable Integer column) {
        return new FileField(field.name(), field.isRequired(), column == null ? null : column + 1);
    }

    private static FileColumn column(MappedFile file, int column, Map<String, Boolean> decisions) {
        var sheet = file.sheet();
        var groups =
                RowGroup.in(sheet, column).stream()
                        .map(it ->
                                new FileRowGroup(
                                        it.id(),
                                        shortened(it.example()),
                                        it.hasAnyValue(),
                                        it.rows(),
                                        file.proposesToSkip(it, decisions)))
                        .toList();
        var examples =
                sheet.values(column)
                        .distinct()
                        .limit(EXAMPLES)
                        .map(FilePreview::shortened)
                        .toList();
        return new FileColumn(column + 1, shortened(sheet.titles().cell(column)), examples, groups);
    }

    private static String shortened(String text) {
        return shortened(text, EXAMPLE_LENGTH_MAX);
    }

    static String shortened(String text, int lengthMax) {
        return text.codePointCount(0, text.length()) <= lengthMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, lengthMax)) + "…";
    }

    /// A sheet of an uploaded workbook.
    ///
    /// @param number the sheet's number in the parameter `sheets`
    /// @param name the sheet's name
    /// @param firstRow the number that the sheet's row 1 has in the import, because the numbers
    ///   continue from one sheet to the next; absent if the sheet is not chosen
    public record FileSheet(int number, String name, @Nullable Integer firstRow) {}

    /// The question that the parameter `decimalMark` answers.
    ///
    /// @param example the first quantity that depends on the answer, as the file has it
    /// @param withPoint its value if the point is the decimal mark
    /// @param withComma its value if the comma is the decimal mark
    /// @param answer the given or saved answer; absent while it is open
    public record QuantityQuestion(
            String example,
            BigDecimal withPoint,
            BigDecimal withComma,
            @Nullable DecimalMark answer) {

        static QuantityQuestion of(String cell, @Nullable DecimalMark answer) {
            return new QuantityQuestion(
                    cell,
                    NumberReader.quantity(cell, DecimalMark.POINT).orElseThrow(),
                    NumberReader.quantity(cell, DecimalMark.COMMA).orElseThrow(),
                    answer);
        }
    }

    /// An importable field and its column.
    ///
    /// @param name the field name
    /// @param required whether the field must be mapped
    /// @param column the column number, starting at 1; absent if unmapped
    public record FileField(String name, boolean required, @Nullable Integer column) {}

    /// A column of an uploaded file.
    ///
    /// @param number the column number, starting at 1
    /// @param title the column header; empty if there is none
    /// @param examples the first distinct values
    /// @param groups the groups into which the column splits the rows; empty unless there are 2 to
    ///   8, the column is a status, or one may be cancelled
    public record FileColumn(
            int number, String title, List<String> examples, List<FileRowGroup> groups) {}

    /// The rows of an uploaded file that have the same value in a column.
    ///
    /// @param id the group's name in the parameter `skipRows`
    /// @param value the value; empty for empty cells
    /// @param anyValue whether the group has all dates, amounts and long texts, of which `value` is
    ///   the first
    /// @param rows the number of rows
    /// @param skip whether skipping is proposed, because the last import did so or the rows may be
    ///   cancelled
    public record FileRowGroup(String id, String value, boolean anyValue, int rows, boolean skip) {}

    /// A row of an uploaded file.
    ///
    /// @param number the row number, starting at 1
    /// @param text an excerpt of the row's cells
    public record FileRow(int number, String text) {}
}
