package com.winemall.spreadsheets;

import java.util.List;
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

    static FilePreview of(MappedFile file, List<SpreadsheetReader.Row> top) {
        var sheet = file.sheet();
        return new FilePreview(
                sheet.titles().number(),
                sheet.body().size(),
                file.origin() == MappedFile.Origin.SAVED,
                file.layout().fields().stream()
                        .map(it -> field(it, file.columns().get(it.name())))
                        .toList(),
                IntStream.range(0, sheet.width()).mapToObj(it -> column(sheet, it)).toList(),
                top.stream()
                        .map(it ->
                                new FileRow(it.number(), shortened(String.join(" · ", it.cells()))))
                        .toList());
    }

    private static FileField field(ImportField field, @Nullable Integer column) {
        return new FileField(field.name(), field.isRequired(), column == null ? null : column + 1);
    }

    private static FileColumn column(TitledSheet sheet, int column) {
        var examples =
                sheet.values(column)
                        .distinct()
                        .limit(EXAMPLES)
                        .map(FilePreview::shortened)
                        .toList();
        return new FileColumn(column + 1, shortened(sheet.titles().cell(column)), examples);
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
    public record FileColumn(int number, String title, List<String> examples) {}

    /// A row of an uploaded file.
    ///
    /// @param number the row number, starting at 1
    /// @param text an excerpt of the row's cells
    public record FileRow(int number, String text) {}
}
