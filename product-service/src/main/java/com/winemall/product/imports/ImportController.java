package com.winemall.product.imports;

import com.winemall.product.ProductProblem;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.KnownParameters;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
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

    @Operation(
            summary = "Show the columns of a list of wines",
            description =
                    """
                    The call changes nothing, and answers how the file would be read. It lists all
                    fields that a list of wines can have.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping(path = "/columns", consumes = FILE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(WineListLayout.LAYOUT, WineLists.sheet(file), choice);
    }

    @Operation(
            summary = "Show what the import of a list of wines would do",
            description =
                    """
                    The call changes nothing. `withoutSize` counts the new wines for which 750 ml is
                    assumed. `examples` has the first 100 new wines and the first 1,000 changed
                    ones.

                    The body is a file. Its fields are the columns of the shop's own file, with
                    `shopId` for `id`, and some that only complete another field, such as
                    `subregion`. It needs a column for `name`, `shopId`, `sku`, `barcode` or `lwin`.
                    Without `columns`, they are recognised by their titles. Each attribute of a
                    WooCommerce export gets a column after the file's last, and a field such as
                    `price1500` gives a wine of that size. `docs/merchant/wines.md` says how
                    values are read, and how a row is matched to a wine.

                    The parameters `producer`, `type`, `country`, `bottleMl`, `price` (in minor
                    units), `initialStock` and `forSale` give a value to the new wines whose row has
                    none. `priceFactor` multiplies the file's prices. Unknown parameters are
                    refused. Prices in a file are in major units: `22.99`. They are in minor units
                    if their column has exactly the title `price` and the file has the shop's ids or
                    the column `nonVintage`, as the shop's own file does.

                    Each column has one of the `readings`, with numbers as the shop's own file has
                    them. A question without `answer` is open, and its `rows` are left out. A field
                    lists at most 150 questions, the open ones first. The parameter
                    `answers=id:value,id:value` answers questions or changes their answers, and a
                    job remembers them for files with the same titles. An answer that is not among
                    the `options` gets 400. These are the kinds of question:

                    - `DECIMAL_MARK`: `POINT` or `COMMA`.
                    - `UNIT`: `ML`, `CL` or `L` for sizes, `MAJOR` or `MINOR` for prices, and
                      `PERCENT` or `FRACTION` for alcohol.
                    - `PRICE_PER`: `CASE` sells the case that a row names at the row's price, and
                      `BOTTLE` sells single bottles at that price.
                    - `WORD`: a value of the field, `NONE` if the `word` says nothing about it, or
                      `SKIP` to leave its rows out.

                    With `guided=true`, as the console sends it, a new wine that lacks something is
                    kept as a draft (`GET /api/products/imports/drafts`), which `incomplete` counts.
                    An optional cell that cannot be read is ignored with a warning, and a producer
                    loses the region behind its name. These questions are asked, too:

                    - `PRICE_PER` for every file with prices. Its further answer `ALWAYS_CASE` means
                      that each row is a case, and `CASE_SIZE` then asks for the bottles in the
                      cases whose rows do not state them.
                    - `VAT`: `INCLUDED`, or `EXCLUDED` to add the shop's rate if it has one.
                    - `WORD` for the field `heading`, about each row with a single text: a type,
                      `COUNTRY`, `REGION` or `PRODUCER` for the rows below it, or `WINE` if it is no
                      heading. `HEADINGS` answers this for all headings that are not understood.

                    `GET /api/products/imports/jobs/{id}/remarks` explains the remarks.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping(path = "/preview", consumes = FILE)
    ImportPreview preview(
            HttpServletRequest request,
            ColumnChoice choice,
            @Valid ImportOptions options,
            @RequestParam(defaultValue = "") String answers,
            @RequestParam(defaultValue = "false") boolean guided,
            @RequestBody byte[] file) {
        requireKnownParameters(request);
        var list = lists.chosen(file, choice, options, answers, guided);
        return ImportPreview.of(importing.plan(list), list);
    }

    @Operation(
            summary = "Start the import of a list of wines",
            description =
                    """
                    The call takes the file and the parameters of
                    `POST /api/products/imports/preview`. The rows without faults are stored in the
                    background, and only one import runs at a time. With `asDrafts=true`, the new
                    wines that would be published are held back as drafts, which `drafts` counts.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 IMPORT_RUNNING")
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
            @RequestParam(defaultValue = "false") boolean guided,
            @RequestBody byte[] file) {
        requireKnownParameters(request);
        var list = lists.chosen(file, choice, options, answers, guided);
        return idempotency.once(
                caller,
                request,
                // A key that was used with version 1.0.0 has to find the same request.
                guided
                        ? List.of(choice, options, answers, asDrafts, file, true)
                        : List.of(choice, options, answers, asDrafts, file),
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

    @Operation(
            summary = "List the latest imports of wines",
            description = "The answer has the latest ten imports, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/jobs")
    List<ImportJob> all() {
        return jobs.all();
    }

    @Operation(
            summary = "Get the progress of an import of wines",
            description =
                    """
                    `status` is `RUNNING`, `DONE` or `CANCELLED`, unless the import is being
                    published or has been undone. `waiting` counts the rows that are not stored yet,
                    and `endedAt` is absent while work goes on.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/jobs/{id}")
    ImportJob one(@PathVariable UUID id) {
        return jobs.find(id).orElseThrow(() -> notFound(id));
    }

    @Operation(
            summary = "List the rows of an import that have faults or warnings",
            description =
                    """
                    A row with a fault is left out, unless it is `incomplete`. These codes are faults:

                    - `MISSING`, `INVALID`: the cell is empty or not allowed. `message` says what is
                      allowed.
                    - `OTHER_CURRENCY`: the price names another currency, or has decimals in a
                      currency without any, and there is no `priceFactor`.
                    - `OPEN_QUESTION`: the cell has no certain reading, and its question has no
                      answer.
                    - `SKIPPED`: a word of the row has the answer `SKIP`, as those for beer and
                      spirits have by default.
                    - `LOST_LETTERS`: the cell has the replacement character U+FFFD.
                    - `UNKNOWN_ID`, `AMBIGUOUS`, `DUPLICATE`: no wine has the id, several wines
                      match, or an earlier row, whose number is in `value`, describes the same wine.
                    - `OTHER_WINE`, `WINE_IN_USE`: the row would turn a wine into another one. In a
                      row without an id, another name, producer or type is enough for that.
                    - `CHANGED_MEANWHILE`: the wine was deleted, or its `sku` was taken, while the
                      job ran.

                    A row with only warnings is imported. These codes are warnings:

                    - `UNLIKELY`, `UNKNOWN_COUNTRY`, `EXTRA_CELLS`: the row is imported as it is
                      written.
                    - `CHECK_DIGIT`: the barcode is imported, but its check digit is wrong.
                    - `CONTRADICTED`: the name or another cell states another value. A variant
                      counts before a column, and a column before the name.
                    - `INFERRED`: no cell states the field, and `value` is assumed.
                    - `IGNORED`: the wine is imported without the value, such as an unreadable
                      barcode or a negative stock.
                    - `NO_PRODUCER`: the name is also taken as the producer.
                    - `NEW_NUMBER`: the row is another vintage or size of the wine that already has
                      its `sku`. It is added as a new wine, whose `sku` is given in `value`.
                    - `STOCK_KEPT`: the shop already has the wine, so the row's quantity does not
                      change its stock.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/jobs/{id}/remarks")
    List<RemarkedRow> remarks(@PathVariable UUID id) {
        return jobs.remarks(id).orElseThrow(() -> notFound(id));
    }

    @Operation(
            summary = "Stop an import of wines",
            description =
                    """
                    The rows that the import has already stored are kept. An import that has ended
                    does not change. The call also stops a publication or a reversal.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/jobs/{id}/cancellation")
    ImportJob cancel(@PathVariable UUID id) {
        jobs.cancel(id);
        return one(id);
    }

    @Operation(
            summary = "Publish the wines that an import has held back as drafts",
            description =
                    """
                    The import is `PUBLISHING` until its drafts are published. An undone import does
                    not change. The answer is `IMPORT_RUNNING` during other work on any import.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 IMPORT_RUNNING"})
    @PostMapping("/jobs/{id}/publication")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob publish(@PathVariable UUID id) {
        if (!jobs.publish(id)) {
            throw ProductProblem.importRunning();
        }
        return one(id);
    }

    @Operation(
            summary = "Undo an import of wines",
            description =
                    """
                    The import is `UNDOING` and then `UNDONE`. Its new wines are deleted, and each
                    field that it has changed gets its former value, unless it was changed again
                    since. `undone` counts the wines that are undone completely, and `kept` the
                    others. A repeated call checks only the kept ones again. The answer is
                    `IMPORT_RUNNING` during other work on any import.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 IMPORT_RUNNING"})
    @PostMapping("/jobs/{id}/reversal")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob undo(@PathVariable UUID id) {
        if (!jobs.undo(id)) {
            throw ProductProblem.importRunning();
        }
        return one(id);
    }

    @Operation(
            summary = "List the wines of an import that could not be undone",
            description = "`fields` are those that were not undone, and are empty for a new wine.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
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
                "guided",
                "priceFactor");
    }

    static ProblemException notFound(UUID id) {
        return new ProblemException(
                CommonProblem.NOT_FOUND, "There is no import with the id " + id);
    }
}
