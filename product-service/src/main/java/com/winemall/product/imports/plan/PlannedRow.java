package com.winemall.product.imports.plan;

import com.winemall.product.imports.plan.ImportResult.ChangedCell;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.RemarkedRow;
import com.winemall.product.wine.FoodInformation;
import com.winemall.product.wine.WineStatus;
import com.winemall.product.wine.WineType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a row of a list does.
///
/// @param number the spreadsheet row number
/// @param wine the cells of the wine that the row means, before any change
/// @param step the import step, or null if there is nothing to store
public record PlannedRow(
        int number,
        Outcome outcome,
        Map<String, String> wine,
        @Nullable ImportStep step,
        List<ChangedCell> changes,
        List<ImportRemark> remarks) {

    /// Only the errors and the name are kept, because warnings about a wine that is not imported
    /// would hide them.
    static PlannedRow skipped(int number, Map<String, String> wine, List<ImportRemark> remarks) {
        return new PlannedRow(
                number,
                Outcome.SKIPPED,
                Map.of("name", KnownWines.label(wine)),
                null,
                List.of(),
                remarks.stream().filter(ImportRemark::error).toList());
    }

    public static int count(List<PlannedRow> rows, Outcome outcome) {
        return (int) rows.stream().filter(row -> row.outcome() == outcome).count();
    }

    /// Returns the steps in the order of their ids, in which all transactions lock products and
    /// stocks.
    public static List<ImportStep> steps(List<PlannedRow> rows) {
        return rows.stream()
                .filter(row -> row.outcome() != Outcome.INCOMPLETE)
                .flatMap(row -> Stream.ofNullable(row.step()))
                .sorted(Comparator.comparing(ImportStep::id))
                .toList();
    }

    public static List<RemarkedRow> remarked(List<PlannedRow> rows) {
        return rows.stream()
                .filter(row -> !row.remarks().isEmpty())
                .map(row ->
                        new RemarkedRow(
                                row.number(),
                                KnownWines.label(row.wine()),
                                row.remarks(),
                                row.outcome() == Outcome.INCOMPLETE ? true : null))
                .toList();
    }

    /// Returns a cell of the wine as it is after the row.
    public String after(String column) {
        return (step != null && step.cells().containsKey(column) ? step.cells() : wine)
                .getOrDefault(column, "");
    }

    boolean assumesSize() {
        return outcome == Outcome.CREATED
                && (after("bottleMl").isEmpty()
                        || remarks.stream()
                                .anyMatch(it ->
                                        it.field().equals("bottleMl")
                                                && it.code() == ImportRemark.Code.INFERRED));
    }

    boolean lacksFoodInformation() {
        var status = after(ProductSheet.STATUS);
        if (step == null || !(status.isEmpty() || status.equals(WineStatus.PUBLISHED.name()))) {
            return false;
        }
        var vintage = after("vintage");
        return !FoodInformation.missing(
                        after("type").equals(WineType.GOODS.name()),
                        vintage.matches("[0-9]{4}") ? Integer.valueOf(vintage) : null,
                        after("nonVintage").equals("true"),
                        field -> !after(field).isBlank())
                .isEmpty();
    }

    public enum Outcome {
        CREATED,
        CHANGED,
        UNCHANGED,
        /// The row is kept as an [IncompleteWine].
        INCOMPLETE,
        SKIPPED
    }
}
