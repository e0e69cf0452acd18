package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.starter.web.ProblemException;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.swagger.v3.oas.annotations.Parameter;
import java.lang.reflect.RecordComponent;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/// The query parameters that say how a file is read. Omitted values come from the last import with
/// the same headers, or are detected.
///
/// @param titleRow the header row number, starting at 1; 0 if the file has none
/// @param columns the mapping of fields to column numbers, starting at 1: `name:2,price:5`. Omitted
///   fields are not mapped
/// @param skipRows the [RowGroup]s to leave out: `12:cancelled,3:test`. An earlier import's choice
///   never applies by itself
/// @param decimalMark the decimal mark of quantities such as `3.000`
/// @param sheets the numbers of a workbook's sheets to read, starting at 1: `1,3`
/// @param charset the encoding of a text file that has no byte order mark
/// @param separator the separator of a text file
@ParameterObject
@RecordBuilder
public record ColumnChoice(
        @Parameter(description = "The header row number, starting at 1; 0 if there is none.")
                @Nullable Integer titleRow,
        @Parameter(description = "Maps fields to column numbers, starting at 1: `name:2,price:5`.")
                @Nullable String columns,
        @Parameter(
                        description =
                                "Skips the rows with a value in a column: `12:cancelled,3:test`."
                                        + " Empty to confirm that all rows count.")
                @Nullable String skipRows,
        @Parameter(description = "The decimal mark of quantities such as `3.000`.")
                @Nullable DecimalMark decimalMark,
        @Parameter(description = ColumnChoice.SHEETS) @Nullable String sheets,
        @Parameter(description = ColumnChoice.CHARSET) @Nullable String charset,
        @Parameter(description = ColumnChoice.SEPARATOR) @Nullable CellSeparator separator)
        implements ColumnChoiceBuilder.With {

    public static final String SHEETS =
            "The sheets to read, starting at 1: `1,3`. Required if a workbook has several.";
    public static final String CHARSET =
            "The encoding of a text file. Defaults to that of `Content-Type`, or is detected.";
    public static final String SEPARATOR = "The separator of a text file. Detected by default.";

    public static final ColumnChoice NONE = new ColumnChoice(null, null, null);

    private static final Pattern PAIR = Pattern.compile("(\\w+):([1-9]\\d{0,2})");
    private static final Pattern GROUP = Pattern.compile("(?s)([1-9]\\d{0,2}):(.*)");

    private static final Pattern SHEET_NUMBERS =
            Pattern.compile("[1-9]\\d{0,2}(?:,[1-9]\\d{0,2}){0,255}");

    public ColumnChoice(
            @Nullable Integer titleRow, @Nullable String columns, @Nullable String skipRows) {
        this(titleRow, columns, skipRows, null, null, null, null);
    }

    /// Returns the names of these parameters, and those of an endpoint's others.
    public static String[] parametersAnd(String... others) {
        var own = Stream.of(ColumnChoice.class.getRecordComponents()).map(RecordComponent::getName);
        return Stream.concat(own, Stream.of(others)).toArray(String[]::new);
    }

    /// Returns no numbers if the caller has not chosen any.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the text has another form
    Set<Integer> sheetNumbers() {
        if (sheets == null) {
            return Set.of();
        }
        if (!SHEET_NUMBERS.matcher(sheets).matches()) {
            throw ProblemException.invalid("sheets", "must have the numbers of sheets, as in 1,3");
        }
        return Stream.of(sheets.split(",", -1)).map(Integer::valueOf).collect(Collectors.toSet());
    }

    /// @throws ProblemException `INVALID_REQUEST` if the name is unknown
    Optional<Charset> encoding() {
        try {
            return Optional.ofNullable(charset).map(Charset::forName);
        } catch (IllegalArgumentException _) {
            throw ProblemException.invalid(
                    "charset", "must be an encoding such as UTF-8 or windows-1252");
        }
    }

    /// Returns the 0-based column of each group to skip, by [RowGroup#id].
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the text has another form
    Map<String, Integer> skippedGroups() {
        Map<String, Integer> groups = new LinkedHashMap<>();
        for (var text :
                skipRows == null || skipRows.isEmpty() ? new String[0] : skipRows.split(",", -1)) {
            var group = GROUP.matcher(text.strip());
            if (!group.matches()) {
                throw ProblemException.invalid(
                        "skipRows",
                        "must have the number of a column and a value, as in 12:cancelled,3:test");
            }
            int column = Integer.parseInt(group.group(1)) - 1;
            var id = RowGroup.id(column, group.group(2).strip());
            if (!id.equals(text.strip()) && id.equals(RowGroup.id(column, "*"))) {
                throw ProblemException.invalid(
                        "skipRows", "must not name a single date, amount or long text");
            }
            groups.put(id, column);
        }
        return groups;
    }

    /// Returns the column of each field, from 0.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the text has another form
    static Map<String, Integer> parse(String columns) {
        Map<String, Integer> parsed = new LinkedHashMap<>();
        for (var text : columns.isEmpty() ? new String[0] : columns.split(",", -1)) {
            var pair = PAIR.matcher(text.strip());
            if (!pair.matches()
                    || parsed.put(pair.group(1), Integer.parseInt(pair.group(2)) - 1) != null) {
                throw ProblemException.invalid(
                        "columns",
                        "must name each field once with the number of its column, as in name:2,price:5");
            }
        }
        return parsed;
    }

    static String format(Map<String, Integer> columns) {
        return columns.entrySet().stream()
                .map(it -> it.getKey() + ":" + (it.getValue() + 1))
                .collect(Collectors.joining(","));
    }
}
