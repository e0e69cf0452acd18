package com.winemall.spreadsheets;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// How a file would be read. The console shows it, so that the merchant can choose the columns.
///
/// @param titleRow the number of the row with the titles, from 1; 0 if the file has none
/// @param rows the number of rows with text below the titles
/// @param remembered whether the columns are those that were chosen for an earlier file
/// @param topRows the first rows, among which the merchant can choose the titles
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
                file.origin() == MappedFile.Origin.REMEMBERED,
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

    /// @param column from 1; absent if the field has none
    public record FileField(String name, boolean required, @Nullable Integer column) {}

    /// @param number from 1
    /// @param title empty if it has none
    /// @param examples its first values that differ
    public record FileColumn(int number, String title, List<String> examples) {}

    /// @param text the beginning of its cells
    public record FileRow(int number, String text) {}
}
