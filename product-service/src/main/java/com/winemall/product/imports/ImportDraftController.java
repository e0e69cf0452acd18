package com.winemall.product.imports;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.plan.ImportPreview;
import com.winemall.product.imports.plan.IncompleteWine;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.wine.Wine;
import com.winemall.product.wine.WineType;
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

    private final IncompleteWineRepository incompleteWineRepository;
    private final CompleteDraftsHandler completing;

    ImportDraftController(
            IncompleteWineRepository incompleteWineRepository, CompleteDraftsHandler completing) {
        this.incompleteWineRepository = incompleteWineRepository;
        this.completing = completing;
    }

    @Operation(
            summary = "List import drafts",
            description =
                    """
                    Returns up to 10,000 incomplete rows from imports with `guided=true`. These
                    drafts are not products until completed, so other endpoints do not return them.
                    Entries in `remarks` with `error` identify the missing fields.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    ImportDrafts list() {
        return new ImportDrafts(
                incompleteWineRepository.count(),
                incompleteWineRepository.first(LISTED_MAX).stream().map(ImportDraft::of).toList());
    }

    @Operation(
            summary = "Complete import drafts",
            description =
                    """
                    Fills in the missing fields of up to 200 drafts, keeping the values from the
                    file. A complete draft becomes a product with the same ID. Its status is
                    `DRAFT`, unless `publish` is true and the file does not hide it. Unknown IDs are
                    ignored, so retries are safe.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 IMPORT_RUNNING")
    @PostMapping("/completion")
    CompleteDraftsHandler.CompletedDrafts complete(@Valid @RequestBody DraftCompletion body) {
        return completing.handle(
                productIds(body.ids()), body.cells(), Boolean.TRUE.equals(body.publish()));
    }

    @Operation(
            summary = "Discard import drafts",
            description = "Deletes up to 200 incomplete drafts. Unknown IDs are ignored.")
    @RolesAllowed("ADMIN")
    @PostMapping("/deletion")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void discard(@Valid @RequestBody DraftSelection body) {
        incompleteWineRepository.delete(productIds(body.ids()));
    }

    private static List<ProductId> productIds(List<UUID> ids) {
        return ids.stream().map(ProductId::new).toList();
    }

    /// The incomplete import drafts.
    ///
    /// @param total the total number of drafts
    /// @param drafts the first 10,000 drafts
    record ImportDrafts(int total, List<ImportDraft> drafts) {}

    /// An imported row with missing fields.
    ///
    /// @param id the draft ID, which becomes the product ID
    /// @param row the spreadsheet row number, starting at 1
    /// @param wine the main field values, in the export format
    /// @param remarks the row's errors and warnings
    record ImportDraft(
            ProductId id, int row, Map<String, String> wine, List<ImportRemark> remarks) {

        static ImportDraft of(IncompleteWine draft) {
            var cells = new HashMap<>(draft.step().cells());
            cells.keySet().retainAll(ImportPreview.DISPLAYED_FIELDS);
            return new ImportDraft(draft.step().id(), draft.step().row(), cells, draft.remarks());
        }
    }

    /// A selection of import drafts.
    ///
    /// @param ids the draft IDs
    record DraftSelection(
            @NotNull @Size(min = 1, max = ImportWriter.BATCH) List<@NotNull UUID> ids) {}

    /// The values for missing fields of import drafts. Values from the file are kept.
    ///
    /// @param ids the draft IDs
    /// @param name the wine name
    /// @param producer the producer name
    /// @param type the wine type
    /// @param country the country of origin
    /// @param vintage the vintage
    /// @param bottleMl the bottle size, in millilitres
    /// @param packSize the number of bottles sold as one unit
    /// @param price the unit price, in minor units of the shop's currency
    /// @param publish whether to publish the completed products, unless the file hides them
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
