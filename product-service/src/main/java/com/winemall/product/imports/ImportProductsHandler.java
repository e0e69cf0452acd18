package com.winemall.product.imports;

import com.winemall.product.ProductProblem;
import com.winemall.product.imports.columns.WineList;
import com.winemall.product.imports.plan.ImportPlan;
import com.winemall.product.imports.plan.ImportResult;
import com.winemall.product.imports.plan.ImportRules;
import com.winemall.product.imports.plan.IncompleteWine;
import com.winemall.product.imports.plan.PhotoColumn;
import com.winemall.product.imports.plan.PlannedRow;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.RemarkedRow;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Plans the import of a list of wines, and shows it, stores it at once, or starts it in the
/// background (ADR 63).
@Component
class ImportProductsHandler {

    private final ProductSheet sheet;
    private final IncompleteWineRepository drafts;
    private final ImportRules rules;
    private final ImportWriter writer;
    private final BackgroundImportJob jobs;
    private final IdGenerator ids;

    ImportProductsHandler(
            ProductSheet sheet,
            IncompleteWineRepository drafts,
            ImportRules rules,
            ImportWriter writer,
            BackgroundImportJob jobs,
            IdGenerator ids) {
        this.sheet = sheet;
        this.drafts = drafts;
        this.rules = rules;
        this.writer = writer;
        this.jobs = jobs;
        this.ids = ids;
    }

    /// Returns what each row would do now. It locks and stores nothing.
    public List<PlannedRow> plan(WineList list) {
        // An integration's import would publish an unreviewed draft.
        List<IncompleteWine> open =
                list.mode() == ImportMode.ALL_OR_NOTHING ? List.of() : drafts.all();
        return ImportPlan.of(list, sheet.knownWines(), open, rules, ids);
    }

    /// @throws ProblemException `IMPORT_RUNNING`
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportJob start(WineList list, boolean asDrafts, @Nullable String fileName) {
        requireIdle();
        var planned = plan(list);
        return jobs.add(planned, PhotoColumn.addresses(list.file(), planned), asDrafts, fileName);
    }

    /// Returns what [#storeAll] would, and stores nothing.
    public ImportResult.Imported dryRun(WineList list) {
        var planned = plan(list);
        requireNoErrors(PlannedRow.remarked(planned));
        return ImportResult.of(planned, list.file().columnsSkipped(), true);
    }

    /// @throws ProblemException `IMPORT_RUNNING`, or `INVALID_REQUEST` with the errors of all rows
    @Transactional(propagation = Propagation.MANDATORY)
    public ImportResult.Imported storeAll(WineList list) {
        requireIdle();
        var planned = plan(list);
        requireNoErrors(PlannedRow.remarked(planned));
        var steps = PlannedRow.steps(planned);
        for (var batch : ImportWriter.batches(steps)) {
            requireNoErrors(List.copyOf(writer.store(batch, steps.size()).skipped().values()));
        }
        return ImportResult.of(planned, list.file().columnsSkipped(), false);
    }

    private void requireIdle() {
        if (!jobs.lockIfIdle()) {
            throw ProductProblem.importRunning();
        }
    }

    private static void requireNoErrors(List<RemarkedRow> rows) {
        var errors = ImportResult.cells(rows, true);
        if (!errors.isEmpty()) {
            throw new ProblemException(
                    CommonProblem.INVALID_REQUEST,
                    "No row was imported. Correct the cells listed in errors",
                    Map.of("errors", errors));
        }
    }
}
