package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.PlannedRow.Outcome;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The answer to an import that stores all rows or none.
sealed interface ImportResult {

    static ImportResult of(
            List<PlannedRow> planned, List<String> columnsLeftOut, boolean isDryRun) {
        var remarked = PlannedRow.remarked(planned);
        var errors = cells(remarked, true);
        if (!errors.isEmpty()) {
            return new Refused(errors);
        }
        return new Imported(
                PlannedRow.count(planned, Outcome.CREATED),
                PlannedRow.count(planned, Outcome.CHANGED),
                PlannedRow.count(planned, Outcome.UNCHANGED),
                planned.stream()
                        .filter(row -> row.step() != null)
                        .map(row -> row(row, isDryRun))
                        .toList(),
                cells(remarked, false),
                columnsLeftOut);
    }

    /// Returns the faults of the rows, or else their warnings.
    static List<InvalidCell> cells(List<RemarkedRow> rows, boolean areFaults) {
        return rows.stream()
                .flatMap(row ->
                        row.remarks().stream()
                                .filter(it -> it.fault() == areFaults)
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

    /// No row was imported.
    record Refused(List<InvalidCell> errors) implements ImportResult {}

    /// @param rows those that create or change a product
    /// @param warnings cells that were imported, or left out, but should be looked at
    /// @param columnsLeftOut the titles of the columns that were not read
    record Imported(
            int created,
            int changed,
            int unchanged,
            List<ImportedRow> rows,
            List<InvalidCell> warnings,
            List<String> columnsLeftOut)
            implements ImportResult {}

    /// @param row as a spreadsheet shows it; the header is row 1
    /// @param id absent for a product that would be created
    /// @param changes absent for a new product
    record ImportedRow(
            int row,
            @Nullable ProductId id,
            String producer,
            String name,
            @Nullable Integer vintage,
            @Nullable List<ChangedCell> changes) {}

    /// @param from absent if the cell was empty
    /// @param to absent if the cell is empty now
    record ChangedCell(String field, @Nullable String from, @Nullable String to) {}

    /// @param row as a spreadsheet shows it; the header is row 1
    /// @param field the column
    record InvalidCell(int row, String field, String message) {}
}
