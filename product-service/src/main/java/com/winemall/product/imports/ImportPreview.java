package com.winemall.product.imports;

import com.winemall.product.imports.ImportResult.ChangedCell;
import com.winemall.product.imports.PlannedRow.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an import of a list of wines would do.
///
/// @param incomplete the rows that lack something, and are kept as drafts
/// @param withoutSize the new wines that get 750 ml because nothing states their size
/// @param withPhotos the wines for which the file has addresses of photos
/// @param examples the first rows that add a wine, and the first that change one
/// @param remarked all rows that have faults or warnings
record ImportPreview(
        int created,
        int changed,
        int unchanged,
        int leftOut,
        int incomplete,
        int withoutSize,
        int withPhotos,
        List<ExampleRow> examples,
        List<RemarkedRow> remarked,
        List<ColumnReading> readings) {

    private static final int NEW_WINES_MAX = 100;
    private static final int CHANGES_MAX = 1_000;
    static final List<String> SHOWN =
            List.of(
                    "name",
                    "producer",
                    "type",
                    "country",
                    "region",
                    "grapes",
                    "vintage",
                    "nonVintage",
                    "bottleMl",
                    "packSize",
                    "abv",
                    "price",
                    ProductSheet.INITIAL_STOCK);

    static ImportPreview of(List<PlannedRow> planned, WineList list) {
        return new ImportPreview(
                PlannedRow.count(planned, Outcome.CREATED),
                PlannedRow.count(planned, Outcome.CHANGED),
                PlannedRow.count(planned, Outcome.UNCHANGED),
                PlannedRow.count(planned, Outcome.LEFT_OUT),
                PlannedRow.count(planned, Outcome.INCOMPLETE),
                (int) planned.stream().filter(PlannedRow::assumesSize).count(),
                PhotoColumn.addresses(list.file(), planned).size(),
                Stream.concat(
                                examples(planned, Outcome.CREATED, NEW_WINES_MAX),
                                examples(planned, Outcome.CHANGED, CHANGES_MAX))
                        .toList(),
                PlannedRow.remarked(planned),
                list.readings().of(list.file()));
    }

    private static Stream<ExampleRow> examples(List<PlannedRow> planned, Outcome outcome, int max) {
        return planned.stream()
                .filter(row -> row.outcome() == outcome)
                .limit(max)
                .map(row ->
                        new ExampleRow(
                                row.number(),
                                SHOWN.stream()
                                        .collect(Collectors.toMap(column -> column, row::after)),
                                row.changes()));
    }

    /// @param wine its main cells after the import, as the shop's own file has them
    /// @param changes empty for a new wine
    record ExampleRow(int row, Map<String, String> wine, List<ChangedCell> changes) {}
}
