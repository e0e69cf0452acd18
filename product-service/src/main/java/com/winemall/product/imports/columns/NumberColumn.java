package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.wine.ProductField;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reads all numbers of a column with one decimal mark, because a single cell such as `12.500` does
/// not tell it. A workbook's numeric cells have no mark, so the choice does not apply to them.
final class NumberColumn {

    private final BiFunction<String, DecimalMark, Optional<BigDecimal>> reader;
    private final String rule;
    private final Question mark;

    /// @param rule the description of a valid cell
    /// @param reader the parser, which returns empty if a cell cannot be read with a mark
    /// @param stored a function that converts a number to what the shop would store
    NumberColumn(
            MappedFile file,
            String field,
            String rule,
            BiFunction<String, DecimalMark, Optional<BigDecimal>> reader,
            UnaryOperator<BigDecimal> stored) {
        var numeric = WineList.numericCells(file, field);
        Map<Map.Entry<String, DecimalMark>, Optional<BigDecimal>> read = new HashMap<>();
        this.reader =
                (text, option) ->
                        read.computeIfAbsent(
                                Map.entry(text, option),
                                _ ->
                                        reader.apply(
                                                text,
                                                numeric.contains(text)
                                                        ? DecimalMark.POINT
                                                        : option));
        this.rule = rule;
        var cells = WineList.values(file, field);
        var options =
                ReadingOption.all(
                        List.of(DecimalMark.values()),
                        option ->
                                cells.stream()
                                        .distinct()
                                        .flatMap(it -> this.reader.apply(it, option).stream())
                                        .map(stored));
        this.mark =
                Question.Kind.DECIMAL_MARK
                        .about(field, file.title(field), options, provenMark(cells))
                        .provenByValues();
    }

    /// Returns empty unless the field is a whole number or a decimal.
    static Optional<NumberColumn> of(MappedFile file, ProductField field) {
        var type = field.declaration().getType();
        if (type != BigDecimal.class && type != Integer.class && type != int.class) {
            return Optional.empty();
        }
        boolean isWhole = type != BigDecimal.class;
        return Optional.of(
                new NumberColumn(
                        file,
                        field.name(),
                        isWhole
                                ? "must be a whole number such as 12"
                                : "must be a number such as 1.5",
                        (text, mark) ->
                                isWhole
                                        ? NumberParser.count(text, mark)
                                        : NumberReader.read(text, mark),
                        UnaryOperator.identity()));
    }

    /// A cell that only one mark can read is a witness for it. The witnesses must be at least half
    /// of the cells with a mark, and a single one, which may be mistyped, decides for no other
    /// cell.
    private @Nullable DecimalMark provenMark(List<String> cells) {
        var marked = cells.stream().filter(this::dependsOnMark).toList();
        long points =
                marked.stream().filter(it -> reader.apply(it, DecimalMark.COMMA).isEmpty()).count();
        long commas =
                marked.stream().filter(it -> reader.apply(it, DecimalMark.POINT).isEmpty()).count();
        long witnesses = Math.max(points, commas);
        if (points == commas
                || witnesses * 2 < marked.size()
                || (witnesses == 1 && marked.size() > 1)) {
            return null;
        }
        return points > commas ? DecimalMark.POINT : DecimalMark.COMMA;
    }

    private boolean dependsOnMark(String text) {
        return !reader.apply(text, DecimalMark.POINT).equals(reader.apply(text, DecimalMark.COMMA));
    }

    boolean hasProvenMark() {
        return mark.isProven();
    }

    /// Returns empty if the cell is empty, or has given the row an error.
    Optional<BigDecimal> read(WrittenRow row) {
        var text = row.take(mark.field());
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var chosen =
                dependsOnMark(text)
                        ? row.ask(mark).map(DecimalMark::valueOf)
                        : Optional.of(DecimalMark.POINT);
        var number = chosen.flatMap(it -> reader.apply(text, it));
        if (chosen.isPresent() && number.isEmpty()) {
            row.reject(mark.field(), rule + ", with the same decimal mark as the other rows");
        }
        return number;
    }

    void convert(WrittenRow row) {
        read(row).ifPresent(it -> row.put(mark.field(), ColumnReading.text(it)));
    }
}
