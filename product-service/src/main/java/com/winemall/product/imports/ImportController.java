package com.winemall.product.imports;

import com.winemall.product.ProductProblem;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.KnownParameters;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The console's import of a list of wines: the choice of columns, the preview, and the import in
/// the background.
@RestController
@RequestMapping("/api/products/imports")
class ImportController {

    private static final String FILE = MediaType.APPLICATION_OCTET_STREAM_VALUE;

    private final ImportedWines imported;
    private final WineLists lists;
    private final ColumnChoices choices;
    private final ImportProducts importing;
    private final ImportJobs jobs;
    private final Idempotency idempotency;

    ImportController(
            ImportedWines imported,
            WineLists lists,
            ColumnChoices choices,
            ImportProducts importing,
            ImportJobs jobs,
            Idempotency idempotency) {
        this.imported = imported;
        this.lists = lists;
        this.choices = choices;
        this.importing = importing;
        this.jobs = jobs;
        this.idempotency = idempotency;
    }

    @Operation(summary = "Show the columns of a list of wines")
    @PostMapping(path = "/columns", consumes = FILE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(WineListLayout.LAYOUT, WineLists.sheet(file), choice);
    }

    @Operation(summary = "Show what the import of a list of wines would do")
    @PostMapping(path = "/preview", consumes = FILE)
    ImportPreview preview(
            HttpServletRequest request,
            ColumnChoice choice,
            @Valid ImportOptions options,
            @RequestParam(defaultValue = "") String answers,
            @RequestBody byte[] file) {
        requireKnownParameters(request);
        var list = lists.chosen(file, choice, options, answers);
        return ImportPreview.of(importing.plan(list), list);
    }

    @Operation(summary = "Start the import of a list of wines")
    @PostMapping(path = "/jobs", consumes = FILE)
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = ImportJob.class)))
    ResponseEntity<?> start(
            Caller caller,
            HttpServletRequest request,
            ColumnChoice choice,
            @Valid ImportOptions options,
            @RequestParam(defaultValue = "") String answers,
            @RequestParam(defaultValue = "false") boolean asDrafts,
            @RequestBody byte[] file) {
        requireKnownParameters(request);
        var list = lists.chosen(file, choice, options, answers);
        return idempotency.once(
                caller,
                request,
                List.of(choice, options, answers, asDrafts, file),
                () -> {
                    var job =
                            importing
                                    .start(list, asDrafts)
                                    .orElseThrow(ProductProblem::importRunning);
                    lists.remember(list);
                    return ResponseEntity.accepted()
                            .location(URI.create("/api/products/imports/jobs/" + job.id()))
                            .body(job);
                });
    }

    @Operation(summary = "List the latest imports of wines")
    @GetMapping("/jobs")
    List<ImportJob> all() {
        return jobs.all();
    }

    @Operation(summary = "Get the progress of an import of wines")
    @GetMapping("/jobs/{id}")
    ImportJob one(@PathVariable UUID id) {
        return jobs.find(id).orElseThrow(() -> notFound(id));
    }

    @Operation(summary = "List the rows of an import that have faults or warnings")
    @GetMapping("/jobs/{id}/remarks")
    List<RemarkedRow> remarks(@PathVariable UUID id) {
        return jobs.remarks(id).orElseThrow(() -> notFound(id));
    }

    @Operation(summary = "Stop an import of wines")
    @PostMapping("/jobs/{id}/cancellation")
    ImportJob cancel(@PathVariable UUID id) {
        jobs.cancel(id);
        return one(id);
    }

    @Operation(summary = "Publish the wines that an import has held back as drafts")
    @PostMapping("/jobs/{id}/publication")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob publish(@PathVariable UUID id) {
        if (!jobs.publish(id)) {
            throw ProductProblem.importRunning();
        }
        return one(id);
    }

    @Operation(summary = "Undo an import of wines")
    @PostMapping("/jobs/{id}/reversal")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob undo(@PathVariable UUID id) {
        if (!jobs.undo(id)) {
            throw ProductProblem.importRunning();
        }
        return one(id);
    }

    @Operation(summary = "List the wines of an import that could not be undone")
    @GetMapping("/jobs/{id}/kept-wines")
    List<KeptWine> kept(@PathVariable UUID id) {
        return imported.kept(one(id).id());
    }

    /// A misspelt `priceFactor` or `forSale` would put wines on sale at the wrong price.
    private static void requireKnownParameters(HttpServletRequest request) {
        KnownParameters.require(
                request,
                "titleRow",
                "columns",
                "answers",
                "producer",
                "type",
                "country",
                "bottleMl",
                "price",
                "initialStock",
                "forSale",
                "asDrafts",
                "priceFactor");
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(
                CommonProblem.NOT_FOUND, "There is no import with the id " + id);
    }
}
