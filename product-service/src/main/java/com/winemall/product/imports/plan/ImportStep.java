package com.winemall.product.imports.plan;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.wine.WineStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What one row of a list is going to do to one wine. The steps of a running import are stored as
/// JSON in `product_import_batch` and `product_import_draft`, so a new field has to be nullable.
///
/// @param row the spreadsheet row number
/// @param hasId whether the row named the wine by its id
/// @param cells the cells of a new wine, or the cells that change; an empty cell removes a value
@RecordBuilder
public record ImportStep(
        int row, ProductId id, boolean isNew, boolean hasId, Map<String, String> cells)
        implements ImportStepBuilder.With {

    /// Returns a step that comes from no row of a list.
    public static ImportStep change(ProductId id, Map<String, String> cells) {
        return new ImportStep(0, id, false, true, cells);
    }

    /// Returns the ids of the new wines that the steps would publish.
    public static Set<ProductId> publishedAmong(List<ImportStep> steps) {
        return steps.stream()
                .filter(ImportStep::addsPublishedWine)
                .map(ImportStep::id)
                .collect(Collectors.toSet());
    }

    public static List<ImportStep> withDrafts(List<ImportStep> steps, Set<ProductId> heldBack) {
        return steps.stream().map(it -> heldBack.contains(it.id()) ? it.asDraft() : it).toList();
    }

    private boolean addsPublishedWine() {
        var status = cells.getOrDefault(ProductSheet.STATUS, "");
        return isNew && (status.isEmpty() || status.equals(WineStatus.PUBLISHED.name()));
    }

    private ImportStep asDraft() {
        Map<String, String> draft = new HashMap<>(cells);
        draft.put(ProductSheet.STATUS, WineStatus.DRAFT.name());
        return with(draft);
    }

    ImportStep with(Map<String, String> otherCells) {
        return withCells(Map.copyOf(otherCells));
    }
}
