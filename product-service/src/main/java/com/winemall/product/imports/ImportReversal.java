package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.DeleteProductHandler;
import com.winemall.product.catalogue.ProductRowRepository;
import com.winemall.product.imports.KeptWine.Reason;
import com.winemall.product.imports.plan.ImportStep;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.wine.NewProduct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Undoes an import batch by batch (ADR 63). It deletes and changes wines by the same rules as
/// staff do, so the ledger and the former prices need no rules of their own.
@Component
class ImportReversal {

    private final ImportedWineRepository imported;
    private final ProductRowRepository rows;
    private final ImportWriter writer;
    private final DeleteProductHandler deleting;

    ImportReversal(
            ImportedWineRepository imported,
            ProductRowRepository rows,
            ImportWriter writer,
            DeleteProductHandler deleting) {
        this.imported = imported;
        this.rows = rows;
        this.writer = writer;
        this.deleting = deleting;
    }

    /// Call it within a transaction. A wine that staff have deleted counts as undone.
    Batch undoNext(UUID importId, int winesOfImport) {
        var batch = imported.nextToUndo(importId);
        var ids = batch.stream().map(ImportedWine::id).toList();
        var present = rows.lock(ids);
        var kept = new HashMap<>(imported.newAndUsed(importId, present.keySet()));
        List<ProductId> toDelete = new ArrayList<>();
        List<ImportStep> toRestore = new ArrayList<>();
        for (var wine : batch) {
            var product = present.get(wine.id());
            if (product == null || kept.containsKey(wine.id())) {
                continue;
            }
            if (wine.formerCells() != null) {
                var cells = wine.restorable(product);
                toRestore.add(ImportStep.change(wine.id(), cells));
                if (!cells.equals(wine.notUndone(product))) {
                    kept.put(wine.id(), Reason.EDITED);
                }
            } else if (wine.isEdited(product)) {
                kept.put(wine.id(), Reason.EDITED);
            } else {
                toDelete.add(wine.id());
            }
        }
        deleting.handleAll(toDelete)
                .forEach((id, outcome) -> reason(outcome).ifPresent(it -> kept.put(id, it)));
        restore(toRestore, winesOfImport, kept);
        imported.settle(
                importId, ids, kept, cellsNotUndone(batch, rows.lock(List.copyOf(kept.keySet()))));
        return new Batch(batch.size() - kept.size(), kept.size());
    }

    /// Stores the former cells. If some of a wine's cells are rejected, it is retried with the
    /// others.
    private void restore(List<ImportStep> steps, int winesOfImport, Map<ProductId, Reason> kept) {
        var changes = steps.stream().filter(it -> !it.cells().isEmpty()).toList();
        if (changes.isEmpty()) {
            return;
        }
        var rejected = writer.store(changes, winesOfImport).skipped();
        List<ImportStep> retries = new ArrayList<>();
        for (var step : changes) {
            var row = rejected.get(step.id());
            if (row != null) {
                kept.put(step.id(), reason(row.remarks().getFirst().code()));
                var fields = row.remarks().stream().map(ImportRemark::field).toList();
                var remaining = ImportedWine.without(step.cells(), fields);
                if (remaining.size() < step.cells().size()) {
                    retries.add(ImportStep.change(step.id(), remaining));
                }
            }
        }
        restore(retries, winesOfImport, kept);
    }

    private static Map<ProductId, Map<String, String>> cellsNotUndone(
            List<ImportedWine> batch, Map<ProductId, NewProduct> kept) {
        Map<ProductId, Map<String, String>> cells = new HashMap<>();
        for (var wine : batch) {
            var product = kept.get(wine.id());
            if (product != null && wine.formerCells() != null) {
                cells.put(wine.id(), wine.notUndone(product));
            }
        }
        return cells;
    }

    private static Optional<Reason> reason(DeleteProductHandler.Outcome outcome) {
        return switch (outcome) {
            case DELETED, UNKNOWN_PRODUCT -> Optional.empty();
            case ORDERED -> Optional.of(Reason.ORDERED);
            case IN_SALE -> Optional.of(Reason.IN_SALE);
            case AT_SUPPLIER -> Optional.of(Reason.REORDERED);
        };
    }

    private static Reason reason(ImportRemark.Code code) {
        if (code == ImportRemark.Code.CHANGED_MEANWHILE) {
            return Reason.SKU_TAKEN;
        }
        return code == ImportRemark.Code.WINE_IN_USE ? Reason.ORDERED : Reason.EDITED;
    }

    record Batch(int undone, int kept) {

        boolean isLast() {
            return undone + kept < ImportWriter.BATCH;
        }
    }
}
