package com.winemall.product.imports.plan;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.plan.PlannedRow.Outcome;
import com.winemall.product.imports.sheet.InvalidCell;
import com.winemall.product.imports.sheet.RemarkedRow;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The response to an import that stores all rows or none.
public interface ImportResult {

    /// @param planned rows without errors
    static Imported of(List<PlannedRow> planned, List<String> columnsSkipped, boolean isDryRun) {
        return new Imported(
                PlannedRow.count(planned, Outcome.CREATED),
                PlannedRow.count(planned, Outcome.CHANGED),
                PlannedRow.count(planned, Outcome.UNCHANGED),
                planned.stream()
                        .filter(row -> row.step() != null)
                        .map(row -> row(row, isDryRun))
                        .toList(),
                cells(PlannedRow.remarked(planned), false),
                columnsSkipped);
    }

    /// Returns the errors of the rows, or else their warnings.
    static List<InvalidCell> cells(List<RemarkedRow> rows, boolean areErrors) {
        return rows.stream()
                .flatMap(row ->
                        row.remarks().stream()
                                .filter(it -> it.error() == areErrors)
                                .map(it -> new InvalidCell(row.row(), it.field(), it.message())))
                .toList();
    }

    private static ImportedRow row(PlannedRow row, boolean isDryRun) {
        boolean isNew = row.outcome() == Outcome.CREATED;
        var vintage = row.after("vintage");
        return new ImportedRow(
                row.number(),
                isDryRun && isNew ? null : Objects.requireNonNull(row.step()).id(),
                row.after("producer"),
                row.after("name"),
                vintage.isEmpty() ? null : Integer.valueOf(vintage),
                isNew ? null : row.changes());
    }

    /// The result of a synchronous product import.
    ///
    /// @param created the number of products created
    /// @param changed the number of products updated
    /// @param unchanged the number of rows that changed nothing
    /// @param rows the rows that create or update a product
    /// @param warnings the imported or ignored cells that need review
    /// @param columnsSkipped the headers of the ignored columns
    record Imported(
            int created,
            int changed,
            int unchanged,
            List<ImportedRow> rows,
            List<InvalidCell> warnings,
            List<String> columnsSkipped) {}

    /// A row that creates or updates a product.
    ///
    /// @param row the spreadsheet row number, starting at 1
    /// @param id the product ID; absent for a new product in a dry run
    /// @param producer the producer name
    /// @param name the wine name
    /// @param vintage the vintage year
    /// @param changes the changed fields; absent for a new product
    record ImportedRow(
            int row,
            @Nullable ProductId id,
            String producer,
            String name,
            @Nullable Integer vintage,
            @Nullable List<ChangedCell> changes) {}

    /// A field changed by an import.
    ///
    /// @param field the field name
    /// @param from the old value; absent if empty
    /// @param to the new value; absent if empty
    record ChangedCell(String field, @Nullable String from, @Nullable String to) {}
}
