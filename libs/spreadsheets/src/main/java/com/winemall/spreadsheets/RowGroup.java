package com.winemall.spreadsheets;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rows that have the same value in a column. A column that splits a file into a few such
/// groups may be a status, whatever its title, so the merchant can skip each of them (ADR 63).
///
/// @param column the 0-based column index
/// @param example the cell of the first row
/// @param mayBeCancelled whether the value, or the title of a flag, is a word for "cancelled"
/// @param isStatus whether the column has the title of a status
record RowGroup(int column, String example, int rows, boolean mayBeCancelled, boolean isStatus) {

    private static final int GROUPS_MAX = 8;
    private static final int STATUSES_MAX = 30;
    private static final int LABEL_LENGTH_MAX = 40;
    private static final int LABEL_DIGITS_MAX = 2;

    /// Dates, amounts and long texts form one group, so that `Deleted at` has two.
    private static final String ANY_VALUE = "*";

    /// This list only makes an import ask. It never skips a row.
    private static final Pattern CANCELLED =
            Pattern.compile(
                    "(?:is)?(?:cancell?ed|void(?:ed)?|annulee?|storn(?:o|iert)|geannuleerd|취소됨?)(?:at|여부)?");

    /// Returns the groups of a column. Unless it has a few or is a status, only those that may be
    /// cancelled.
    static List<RowGroup> in(TitledSheet sheet, int column) {
        var title = sheet.titles().cell(column);
        var groups =
                sheet.body().stream()
                        .map(it -> it.cell(column))
                        .collect(groupingBy(RowGroup::key, LinkedHashMap::new, toList()))
                        .values();
        boolean isStatus = ColumnTitles.isStatus(title) && sheet.hasValues(column);
        boolean areFew = groups.size() > 1 && groups.size() <= GROUPS_MAX;
        return groups.stream()
                .map(it ->
                        new RowGroup(
                                column,
                                it.getFirst(),
                                it.size(),
                                saysCancelled(UnmappedColumns.Cell.of(title, it.getFirst())),
                                isStatus))
                .filter(it -> areFew || isStatus || it.mayBeCancelled())
                .limit(isStatus ? STATUSES_MAX : GROUPS_MAX)
                .toList();
    }

    /// Returns the name of a cell's group in the parameter `skipRows`, such as `12:cancelled`.
    static String id(int column, String cell) {
        return (column + 1) + ":" + key(cell);
    }

    /// Returns the groups in the form of the parameter `skipRows`.
    static String idsOf(Stream<RowGroup> groups) {
        return groups.map(RowGroup::id).collect(Collectors.joining(","));
    }

    String id() {
        return id(column, example);
    }

    boolean hasAnyValue() {
        return key(example).equals(ANY_VALUE);
    }

    private static String key(String cell) {
        // Zeros stand for a missing date or amount.
        boolean isLabel =
                cell.length() <= LABEL_LENGTH_MAX
                        && (cell.chars().filter(Character::isDigit).count() <= LABEL_DIGITS_MAX
                                || cell.chars().noneMatch(it -> it >= '1' && it <= '9'));
        return isLabel ? cell.replace(',', '.').toLowerCase(Locale.ROOT) : ANY_VALUE;
    }

    private static boolean saysCancelled(UnmappedColumns.Cell cell) {
        return CANCELLED.matcher(cell.textKey()).matches()
                || (CANCELLED.matcher(cell.titleKey()).matches() && cell.isSet());
    }
}
