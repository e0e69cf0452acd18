package com.winemall.spreadsheets;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A preview of a file's column mapping.
///
/// @param titleRow the header row number, starting at 1; 0 if the file has none
/// @param rows the number of non-empty rows below the header
/// @param remembered whether the mapping was reused from an earlier file
/// @param fields the importable fields
/// @param columns the file's columns
/// @param topRows the first rows, from which the header row can be chosen
public record FilePreview(
        int titleRow,
        int rows,
        boolean remembered,
        List<FileField> fields,
        List<FileColumn> columns,
        List<FileRow> topRows) {

    private static final int EXAMPLES = 4;
    private static final int EXAMPLE_LENGTH_MAX = 60;

    /// @param decisions whether the merchant has skipped a group before, by its ID
    static FilePreview of(
            MappedFile file, List<SpreadsheetReader.Row> top, Map<String, Boolean> decisions) {
        var sheet = file.sheet();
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
                top.stream()
                        .map(it ->
                                new FileRow(it.number(), shortened(String.join(" · ", it.cells()))))
                        .toList());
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
        return text.codePointCount(0, text.length()) <= EXAMPLE_LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, EXAMPLE_LENGTH_MAX)) + "…";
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
    ///   8, or one may be cancelled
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
