package com.winemall.spreadsheets;

import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Parameter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/// The query parameters by which the merchant says how a file is to be read. What is left out is
/// taken from the last import of a file with the same titles, or else guessed.
///
/// @param titleRow the number of the row with the titles, from 1; 0 if the file has none
/// @param columns each field with the number of its column, from 1: `name:2,price:5`. Fields that
///   are not named get no column
@ParameterObject
public record ColumnChoice(
        @Parameter(description = "The row with the titles, from 1; 0 if the file has none")
                @Nullable Integer titleRow,
        @Parameter(
                        description =
                                "Each field with the number of its column, from 1, as in `name:2,price:5`")
                @Nullable String columns) {

    public static final ColumnChoice NONE = new ColumnChoice(null, null);

    private static final Pattern PAIR = Pattern.compile("(\\w+):([1-9]\\d{0,2})");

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
