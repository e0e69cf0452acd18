package com.winemall.spreadsheets;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A row of an uploaded file, as the import reads it.
///
/// @param row the row number, starting at 1; for a camt file, the position of the transfer
/// @param values the value of each field
public record FileValues(int row, List<FileValue> values) {

    /// A preview shows this many rows.
    public static final int ROWS_MAX = 5;

    private static final int TEXT_LENGTH_MAX = 100;

    public static Builder of(MappedFile.Row row) {
        return new Builder(row.number(), row::get, row::awaitsDecimalMark);
    }

    /// @param cells a function that returns the text that the file has for a field
    public static Builder of(int row, UnaryOperator<String> cells) {
        return new Builder(row, cells, _ -> false);
    }

    /// Collects the results of an import's own reader, so that the preview cannot differ from it.
    public static final class Builder {

        private final int row;
        private final UnaryOperator<String> cells;
        private final Predicate<String> isOpen;
        private final List<FileValue> values = new ArrayList<>();

        private Builder(int row, UnaryOperator<String> cells, Predicate<String> isOpen) {
            this.row = row;
            this.cells = cells;
            this.isOpen = isOpen;
        }

        /// @param value null if the import takes no value from the field's cell
        public Builder with(String field, @Nullable Object value) {
            return switch (value) {
                case null ->
                        cell(
                                field,
                                isOpen.test(field) ? ValueKind.OPEN_QUESTION : ValueKind.UNUSED);
                case LocalDate day -> add(field, ValueKind.DAY, day.toString());
                case Instant time -> add(field, ValueKind.INSTANT, time.toString());
                case BigDecimal number -> add(field, ValueKind.NUMBER, number.toPlainString());
                case Number number -> add(field, ValueKind.NUMBER, number.toString());
                case Boolean flag -> add(field, ValueKind.BOOLEAN, flag.toString());
                default -> add(field, ValueKind.TEXT, value.toString());
            };
        }

        /// For a cell whose value depends on an unanswered question.
        public Builder withOpenQuestion(String field) {
            return cell(field, ValueKind.OPEN_QUESTION);
        }

        public FileValues build() {
            return new FileValues(row, List.copyOf(values));
        }

        private Builder cell(String field, ValueKind kind) {
            return add(field, kind, cells.apply(field));
        }

        private Builder add(String field, ValueKind kind, String text) {
            values.add(
                    new FileValue(
                            field,
                            text.isEmpty() ? ValueKind.EMPTY : kind,
                            FilePreview.shortened(text, TEXT_LENGTH_MAX)));
            return this;
        }
    }

    /// The value that a row gives a field.
    ///
    /// @param field the field name
    /// @param kind the form of `text`. `DAY` and `INSTANT` are in ISO 8601, and a `NUMBER` has a
    ///   decimal point. For `UNUSED` and `OPEN_QUESTION` it is the cell, which gives no value
    /// @param text the first 100 characters of the value
    public record FileValue(String field, ValueKind kind, String text) {}

    public enum ValueKind {
        EMPTY,
        TEXT,
        NUMBER,
        BOOLEAN,
        DAY,
        INSTANT,
        UNUSED,
        OPEN_QUESTION
    }
}
