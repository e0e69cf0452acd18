package com.winemall.product.imports.plan;

import com.winemall.product.imports.columns.ColumnReading;
import com.winemall.product.imports.columns.WineList;
import com.winemall.product.imports.plan.ImportResult.ChangedCell;
import com.winemall.product.imports.plan.PlannedRow.Outcome;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.RemarkedRow;
import com.winemall.spreadsheets.FileValues;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of a dry run of a product import.
///
/// @param created the number of products that would be created
/// @param changed the number of products that would be updated
/// @param unchanged the number of rows that would change nothing
/// @param skipped the number of rows that would be skipped
/// @param incomplete the number of rows with missing fields that would be kept as drafts
/// @param withoutSize the number of new products that default to 750 ml
/// @param withoutFoodInformation the number of new or updated products that would be published
///   without all the food information that EU law requires
/// @param withPhotos the number of products with photo URLs in the file
/// @param examples the first rows that create a product, and the first that update one
/// @param remarked all rows with errors or warnings
/// @param readings how each column is parsed
/// @param values the first rows as they are read, with texts in the export format
public record ImportPreview(
        int created,
        int changed,
        int unchanged,
        int skipped,
        int incomplete,
        int withoutSize,
        int withoutFoodInformation,
        int withPhotos,
        List<ExampleRow> examples,
        List<RemarkedRow> remarked,
        List<ColumnReading> readings,
        List<FileValues> values) {

    private static final int NEW_WINES_MAX = 100;
    private static final int CHANGES_MAX = 1_000;
    public static final List<String> DISPLAYED_FIELDS =
            Stream.concat(
                            ProductSheet.IDENTITY.stream(),
                            Stream.of("abv", "price", ProductSheet.INITIAL_STOCK))
                    .toList();

    public static ImportPreview of(List<PlannedRow> planned, WineList list) {
        return new ImportPreview(
                PlannedRow.count(planned, Outcome.CREATED),
                PlannedRow.count(planned, Outcome.CHANGED),
                PlannedRow.count(planned, Outcome.UNCHANGED),
                PlannedRow.count(planned, Outcome.SKIPPED),
                PlannedRow.count(planned, Outcome.INCOMPLETE),
                (int) planned.stream().filter(PlannedRow::assumesSize).count(),
                (int) planned.stream().filter(PlannedRow::lacksFoodInformation).count(),
                PhotoColumn.addresses(list.file(), planned).size(),
                Stream.concat(
                                examples(planned, Outcome.CREATED, NEW_WINES_MAX),
                                examples(planned, Outcome.CHANGED, CHANGES_MAX))
                        .toList(),
                PlannedRow.remarked(planned),
                list.readings().of(list.file()),
                list.firstValues());
    }

    private static Stream<ExampleRow> examples(List<PlannedRow> planned, Outcome outcome, int max) {
        return planned.stream()
                .filter(row -> row.outcome() == outcome)
                .limit(max)
                .map(row ->
                        new ExampleRow(
                                row.number(),
                                DISPLAYED_FIELDS.stream()
                                        .collect(Collectors.toMap(column -> column, row::after)),
                                row.changes()));
    }

    /// A sample row of an import preview.
    ///
    /// @param row the spreadsheet row number, starting at 1
    /// @param wine the main field values after the import, in the export format
    /// @param changes the changed fields; empty for a new product
    record ExampleRow(int row, Map<String, String> wine, List<ChangedCell> changes) {}
}
