package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import java.util.List;
import org.jspecify.annotations.Nullable;

sealed interface ImportResult {

    /// No row was imported.
    record Refused(List<InvalidCell> errors) implements ImportResult {}

    /// @param rows those that create or change a product
    record Imported(int created, int changed, int unchanged, List<ImportedRow> rows)
            implements ImportResult {}

    /// @param row as a spreadsheet shows it; the header is row 1
    /// @param id absent for a product that would be created
    /// @param changes absent for a new product
    record ImportedRow(
            int row,
            @Nullable ProductId id,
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
