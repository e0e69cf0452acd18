package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.Wine;
import com.winemall.product.catalogue.WineType;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The rows of imports that lack something, which the merchant completes together.
@RestController
@RequestMapping("/api/products/imports/drafts")
class ImportDraftController {

    private static final int LISTED_MAX = 10_000;

    private final IncompleteWines drafts;
    private final CompleteDraftsHandler completing;

    ImportDraftController(IncompleteWines drafts, CompleteDraftsHandler completing) {
        this.drafts = drafts;
        this.completing = completing;
    }

    @Operation(
            summary = "List the incomplete drafts of imports",
            description =
                    """
                    An import with `guided=true` keeps a row that lacks something as a draft. It is
                    not a wine until it is complete, so no other call finds it. Its `remarks` with
                    `fault` name the fields that it lacks. The answer has the first 10,000 drafts.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    ImportDrafts all() {
        return new ImportDrafts(
                drafts.count(), drafts.first(LISTED_MAX).stream().map(ImportDraft::of).toList());
    }

    @Operation(
            summary = "Complete drafts of imports",
            description =
                    """
                    Each of up to 200 drafts gets those of the values that it lacks, and keeps what
                    its file has stated. `price` is in minor units. A draft that then lacks nothing
                    becomes a wine with the same id. That wine has the status `DRAFT`, unless
                    `publish` is true and its file does not hide it. Unknown ids are left out, so
                    the call can be repeated.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 IMPORT_RUNNING")
    @PostMapping("/completion")
    CompleteDraftsHandler.CompletedDrafts complete(@Valid @RequestBody DraftCompletion body) {
        return completing
                .handle(productIds(body.ids()), body.cells(), Boolean.TRUE.equals(body.publish()))
                .orElseThrow(ProductProblem::importRunning);
    }

    @Operation(
            summary = "Discard drafts of imports",
            description = "The call deletes up to 200 incomplete drafts. Unknown ids are left out.")
    @RolesAllowed("ADMIN")
    @PostMapping("/deletion")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discard(@Valid @RequestBody DraftSelection body) {
        drafts.delete(productIds(body.ids()));
    }

    private static List<ProductId> productIds(List<UUID> ids) {
        return ids.stream().map(ProductId::new).toList();
    }

    record ImportDrafts(int total, List<ImportDraft> drafts) {}

    /// @param row of its file, as a spreadsheet shows it
    /// @param wine its main cells, as the shop's own file has them
    record ImportDraft(
            ProductId id, int row, Map<String, String> wine, List<ImportRemark> remarks) {

        static ImportDraft of(IncompleteWine draft) {
            var cells = new HashMap<>(draft.step().cells());
            cells.keySet().retainAll(ImportPreview.SHOWN);
            return new ImportDraft(draft.step().id(), draft.step().row(), cells, draft.remarks());
        }
    }

    record DraftSelection(
            @NotNull @Size(min = 1, max = ImportWriter.BATCH) List<@NotNull UUID> ids) {}

    record DraftCompletion(
            @NotNull @Size(min = 1, max = ImportWriter.BATCH) List<@NotNull UUID> ids,
            @Nullable @Size(max = 200) String name,
            @Nullable @Size(max = 200) String producer,
            @Nullable WineType type,
            @Nullable @Size(max = 100) String country,
            @Nullable @Pattern(regexp = "(18|19|20)[0-9]{2}|NV") String vintage,
            @Nullable @Min(Wine.BOTTLE_ML_MIN) @Max(Wine.BOTTLE_ML_MAX) Integer bottleMl,
            @Nullable @Min(1) @Max(99) Integer packSize,
            @Nullable @Min(1) @Max(Wine.PRICE_MAX) Long price,
            @Nullable Boolean publish) {

        Map<String, String> cells() {
            var cells =
                    new ImportOptions(producer, type, country, bottleMl, price, null, null, null)
                            .cells();
            cells.put("name", Objects.toString(name, "").strip());
            cells.put("vintage", Objects.toString(vintage, ""));
            cells.put("packSize", Objects.toString(packSize, ""));
            cells.values().removeIf(String::isEmpty);
            return cells;
        }
    }
}
