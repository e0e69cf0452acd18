package com.winemall.product.imports;

import com.winemall.product.imports.columns.WineList;
import com.winemall.product.imports.plan.ImportPlan;
import com.winemall.product.imports.plan.ImportResult;
import com.winemall.product.imports.plan.ImportRules;
import com.winemall.product.imports.plan.PhotoColumn;
import com.winemall.product.imports.plan.PlannedRow;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.starter.IdGenerator;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Plans the import of a list of wines, and shows it, stores it at once, or starts it in the
/// background (ADR 64).
@Component
class ImportProductsHandler {

    private final ProductSheet sheet;
    private final ImportRules rules;
    private final ImportWriter writer;
    private final BackgroundImportJob jobs;
    private final IdGenerator ids;

    ImportProductsHandler(
            ProductSheet sheet,
            ImportRules rules,
            ImportWriter writer,
            BackgroundImportJob jobs,
            IdGenerator ids) {
        this.sheet = sheet;
        this.rules = rules;
        this.writer = writer;
        this.jobs = jobs;
        this.ids = ids;
    }

    /// Returns what each row would do now. It locks and stores nothing.
    public List<PlannedRow> plan(WineList list) {
        return ImportPlan.of(list, sheet.known(), rules, ids);
    }

    /// @return empty if another import is running
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<ImportJob> start(WineList list, boolean asDrafts) {
        if (!jobs.takeTurn()) {
            return Optional.empty();
        }
        var planned = plan(list);
        return Optional.of(
                jobs.add(planned, PhotoColumn.addresses(list.file(), planned), asDrafts));
    }

    /// Stores all rows. If the result is a refusal, the caller has to roll the transaction back.
    ///
    /// @return empty if another import is running
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<ImportResult> storeAll(WineList list) {
        if (!jobs.takeTurn()) {
            return Optional.empty();
        }
        var planned = plan(list);
        var result = ImportResult.of(planned, list.file().columnsLeftOut(), false);
        if (result instanceof ImportResult.Imported) {
            var steps = PlannedRow.steps(planned);
            for (var batch : ImportWriter.batches(steps)) {
                var leftOut = List.copyOf(writer.store(batch, steps.size()).leftOut().values());
                if (!leftOut.isEmpty()) {
                    return Optional.of(new ImportResult.Refused(ImportResult.cells(leftOut, true)));
                }
            }
        }
        return Optional.of(result);
    }
}
