package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.imports.plan.ImportRules;
import com.winemall.product.imports.plan.ImportStep;
import com.winemall.product.imports.plan.IncompleteWine;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.photos.PhotoDownloadRepository;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Gives values to [IncompleteWine]s, and makes wines of those that then lack nothing.
@Component
class CompleteDraftsHandler {

    private final IncompleteWineRepository incompleteWineRepository;
    private final BackgroundImportJob jobs;
    private final ImportRules rules;
    private final ImportWriter writer;
    private final ProductSheet sheet;
    private final PhotoDownloadRepository photos;

    CompleteDraftsHandler(
            IncompleteWineRepository incompleteWineRepository,
            BackgroundImportJob jobs,
            ImportRules rules,
            ImportWriter writer,
            ProductSheet sheet,
            PhotoDownloadRepository photos) {
        this.incompleteWineRepository = incompleteWineRepository;
        this.jobs = jobs;
        this.rules = rules;
        this.writer = writer;
        this.sheet = sheet;
        this.photos = photos;
    }

    /// Unknown ids are left out, so a retry adds no wine twice.
    ///
    /// @throws ProblemException `IMPORT_RUNNING`
    @Transactional
    public CompletedDrafts handle(
            List<ProductId> ids, Map<String, String> values, boolean publish) {
        if (!jobs.lockIfIdle()) {
            throw ProductProblem.importRunning();
        }
        var knownWines = sheet.knownWines();
        List<IncompleteWine> incomplete = new ArrayList<>();
        Map<Optional<UUID>, List<IncompleteWine>> complete = new LinkedHashMap<>();
        var found = incompleteWineRepository.lock(ids);
        int duplicates = 0;
        for (var draft : found) {
            var filled = draft.with(values);
            var remarks = new ArrayList<>(filled.remarks());
            var step = filled.step();
            if (rules.apply(step, null, remarks) == null) {
                step = IncompleteWine.withoutInvalidCells(step, remarks);
            }
            boolean hasNoRegion = draft.cell("region").isEmpty();
            var checked = new IncompleteWine(draft.importId(), step, remarks, draft.photos());
            if (ImportRemark.hasError(remarks)) {
                incomplete.add(checked);
            } else if (knownWines
                    .find(step.cells(), it -> hasNoRegion || !it.containsKey("region"))
                    .isEmpty()) {
                knownWines.add(step.cells());
                complete.computeIfAbsent(
                                Optional.ofNullable(draft.importId()), _ -> new ArrayList<>())
                        .add(checked);
            } else {
                duplicates++;
            }
        }
        incompleteWineRepository.save(incomplete);
        int created = 0;
        for (var group : complete.entrySet()) {
            created += store(group.getKey().orElse(null), group.getValue(), publish);
        }
        return new CompletedDrafts(created, found.size() - created - duplicates, duplicates);
    }

    private int store(@Nullable UUID importId, List<IncompleteWine> wines, boolean publish) {
        var steps = wines.stream().map(IncompleteWine::step).toList();
        var heldBack = publish ? Set.<ProductId>of() : ImportStep.publishedAmong(steps);
        var stored = writer.store(ImportStep.withDrafts(steps, heldBack), steps.size());
        incompleteWineRepository.delete(stored.created());
        photos.add(
                importId,
                wines.stream()
                        .filter(it -> stored.created().contains(it.step().id()))
                        .collect(Collectors.toMap(it -> it.step().id(), IncompleteWine::photos)));
        if (importId != null) {
            jobs.addCompleted(importId, stored, heldBack);
        }
        return stored.created().size();
    }

    /// The result of completing import drafts.
    ///
    /// @param created the number of drafts that became products
    /// @param incomplete the number of drafts that still have missing fields
    /// @param duplicates the number of drafts left unchanged because the product already exists
    record CompletedDrafts(int created, int incomplete, int duplicates) {}
}
