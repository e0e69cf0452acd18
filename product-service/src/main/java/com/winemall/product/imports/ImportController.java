package com.winemall.product.imports;

import com.winemall.product.ProductProblem;
import com.winemall.product.imports.columns.WineListReader;
import com.winemall.product.imports.plan.ImportPreview;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.RemarkedRow;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.KnownParameters;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

    private final ImportedWineRepository imported;
    private final WineListReader lists;
    private final ImportProductsHandler importing;
    private final BackgroundImportJob jobs;
    private final IdempotencyService idempotency;

    ImportController(
            ImportedWineRepository imported,
            WineListReader lists,
            ImportProductsHandler importing,
            BackgroundImportJob jobs,
            IdempotencyService idempotency) {
        this.imported = imported;
        this.lists = lists;
        this.importing = importing;
        this.jobs = jobs;
        this.idempotency = idempotency;
    }

    @Operation(
            summary = "Preview a product file's columns",
            description =
                    """
                    Returns the column mapping, all importable fields and the first rows' values,
                    without importing anything.
                    """)
    @RolesAllowed("ADMIN")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/columns", consumes = FILE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        return lists.preview(file, choice);
    }

    /// @param answers the answers to import questions, as `id:value,id:value`
    /// @param guided whether to keep rows with missing fields as drafts and ask additional
    ///   questions
    @Operation(
            summary = "Preview a product import",
            description =
                    """
                    Performs a dry run. `withoutSize` counts the new wines for which 750 ml is
                    assumed. `examples` has the first 100 new wines and the first 1,000 changed
                    ones.

                    The body is a file. Its fields are the columns of the product export, with
                    `shopId` for `id`, and some that only supplement another field, such as
                    `subregion`. It needs a column for `name`, `shopId`, `sku`, `barcode` or `lwin`.
                    Without `columns`, columns are detected by their headers. Each attribute of a
                    WooCommerce export gets a column after the file's last, and a field such as
                    `price1500` gives a wine of that size. `docs/merchant/wines.md` explains how
                    values are parsed, and how a row is matched to a wine. A column that is mapped to
                    one of `fact1` to `fact8` adds or replaces the fact whose label is its header.

                    The parameters `producer`, `type`, `country`, `bottleMl`, `price` (in minor
                    units), `initialStock` and `forSale` set defaults for new products.
                    `priceFactor` multiplies the file's prices. Unknown parameters are rejected.
                    Prices in a file are in major units: `22.99`. They are in minor units if their
                    column header is exactly `price` and the file has the shop's IDs or the column
                    `nonVintage`, as the export does.

                    Each column has an entry in `readings`, with numbers in the export format. A
                    question without `answer` is open, and its `rows` are skipped. A field lists at
                    most 150 questions, the open ones first. The parameter
                    `answers=id:value,id:value` answers questions or changes their answers, and a
                    job remembers them for files with the same headers. An answer that is not among
                    the `options` returns 400. The question types are:

                    - `DECIMAL_MARK`: `POINT` or `COMMA`.
                    - `UNIT`: `ML`, `CL` or `L` for sizes, `MAJOR` or `MINOR` for prices, and
                      `PERCENT` or `FRACTION` for alcohol.
                    - `PRICE_PER`: `CASE` sells the case that a row names at the row's price, and
                      `BOTTLE` sells single bottles at that price.
                    - `WORD`: a value of the field, `NONE` if the `word` says nothing about it, or
                      `SKIP` to skip its rows.

                    With `guided=true`, as the console sends it, a new wine with missing fields is
                    kept as a draft (`GET /api/products/imports/drafts`), which `incomplete` counts.
                    An optional cell that cannot be parsed is ignored with a warning, and a trailing
                    region is stripped from producer names. Guided mode adds these questions:

                    - `PRICE_PER` for every file with prices. Its additional option `ALWAYS_CASE`
                      means that each row is a case, and `CASE_SIZE` then asks for the bottles in
                      the cases whose rows do not state them.
                    - `VAT`: `INCLUDED`, or `EXCLUDED` to add the shop's rate if it has one.
                    - `WORD` for the field `heading`, about each row with a single text: a type,
                      `COUNTRY`, `REGION` or `PRODUCER` for the rows below it, or `WINE` if it is
                      not a heading. `HEADINGS` answers this for all unrecognised headings.
                    - `PROPOSED_TYPES`: `true` gives new wines without a type the one that their
                      appellation, colour word or grape suggests. Each such phrase has a `WORD`
                      question. While `PROPOSED_TYPES` is open, these wines are drafts.

                    `GET /api/products/imports/jobs/{id}/remarks` explains the error and warning
                    codes.
                    """)
    @RolesAllowed("ADMIN")
    @HeavyWork(Workload.IMPORT)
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

    /// @param answers the answers to import questions, as `id:value,id:value`
    /// @param asDrafts whether to hold new products as drafts instead of publishing them; counted
    ///   in `drafts`
    /// @param fileName the name by which the list of imports shows this one, of up to 255
    ///   characters
    /// @param guided whether to keep rows with missing fields as drafts and ask additional
    ///   questions
    @Operation(
            summary = "Start a product import",
            description =
                    """
                    Takes the same file and parameters as `POST /api/products/imports/preview`.
                    Valid rows are imported in the background. Only one import runs at a time.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 IMPORT_RUNNING")
    @HeavyWork(Workload.IMPORT)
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
            @RequestParam(required = false) @Nullable String fileName,
            @RequestParam(defaultValue = "false") boolean guided,
            @RequestBody byte[] file) {
        requireKnownParameters(request);
        if (fileName != null && !fileName.matches("\\P{Cntrl}{1,255}")) {
            throw ProblemException.invalid("fileName", "must have 1 to 255 printable characters");
        }
        var list = lists.chosen(file, choice, options, answers, guided);
        return idempotency.once(
                caller,
                request,
                List.of(choice, options, answers, asDrafts, file, guided),
                () -> {
                    var job = importing.start(list, asDrafts, fileName);
                    lists.saveChoices(list);
                    return ResponseEntity.accepted()
                            .location(URI.create("/api/products/imports/jobs/" + job.id()))
                            .body(job);
                });
    }

    @Operation(
            summary = "List product imports",
            description = "Returns the ten most recent imports, newest first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/jobs")
    List<ImportJob> list() {
        return jobs.all();
    }

    /// @param id the import job ID
    @Operation(
            summary = "Retrieve a product import",
            description =
                    """
                    `status` is `RUNNING`, `DONE` or `CANCELLED`, unless the import is being
                    published or has been undone. `waiting` counts unprocessed rows, and `endedAt`
                    is absent while the job is in progress.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/jobs/{id}")
    ImportJob find(@PathVariable UUID id) {
        return jobs.find(id).orElseThrow(() -> notFound(id));
    }

    /// @param id the import job ID
    @Operation(
            summary = "List an import's errors and warnings",
            description =
                    """
                    A row with an error is skipped, unless it is `incomplete`. The error codes are:

                    - `MISSING`, `INVALID`: the cell is empty or not allowed. `message` says what is
                      allowed.
                    - `OTHER_CURRENCY`: the price names another currency, or has decimals in a
                      currency without any, and there is no `priceFactor`.
                    - `OPEN_QUESTION`: the cell is ambiguous and its question is unanswered.
                    - `SKIPPED`: a word of the row has the answer `SKIP`, as those for beer and
                      spirits have by default.
                    - `LOST_LETTERS`: the cell has the replacement character U+FFFD.
                    - `UNKNOWN_ID`, `AMBIGUOUS`, `DUPLICATE`: no wine has the ID, several wines
                      match, or an earlier row, whose number is in `value`, describes the same wine.
                    - `UNKNOWN_NUMBER`: the row has no name, and no wine or draft has its SKU, barcode
                      or LWIN, which is in `value`.
                    - `OTHER_WINE`, `WINE_IN_USE`: the row would turn a wine into another one. In a
                      row without an ID, another name, producer or type is enough for that.
                    - `CHANGED_MEANWHILE`: the wine was deleted, or its `sku` was taken, while the
                      job ran.

                    A row with only warnings is imported. The warning codes are:

                    - `UNLIKELY`, `UNKNOWN_COUNTRY`, `EXTRA_CELLS`: the row is imported as is.
                    - `CHECK_DIGIT`: the barcode is imported, but its check digit is wrong.
                    - `CONTRADICTED`: the name or another cell states another value. A variant takes
                      precedence over a column, and a column over the name.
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
    List<RemarkedRow> listRemarks(@PathVariable UUID id) {
        return jobs.remarks(id).orElseThrow(() -> notFound(id));
    }

    /// @param id the import job ID
    @Operation(
            summary = "Cancel a product import",
            description =
                    """
                    Rows already imported are kept. Also stops a publish or undo in progress. Has no
                    effect on a finished import.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @PostMapping("/jobs/{id}/cancellation")
    ImportJob cancel(@PathVariable UUID id) {
        jobs.cancel(id);
        return find(id);
    }

    /// @param id the import job ID
    @Operation(
            summary = "Publish an import's drafts",
            description =
                    """
                    The import is `PUBLISHING` until its drafts are published. Has no effect on an
                    undone import. Returns `IMPORT_RUNNING` while any other import operation is in
                    progress.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 IMPORT_RUNNING"})
    @PostMapping("/jobs/{id}/publication")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob publish(@PathVariable UUID id) {
        if (!jobs.publish(id)) {
            throw ProductProblem.importRunning();
        }
        return find(id);
    }

    /// @param id the import job ID
    @Operation(
            summary = "Undo a product import",
            description =
                    """
                    Deletes the products that the import created and restores the fields that it
                    changed, unless they have been edited since. The status becomes `UNDOING`, then
                    `UNDONE`. `undone` counts fully reverted products and `kept` the rest; a retry
                    checks only the kept ones. Returns `IMPORT_RUNNING` while any other import
                    operation is in progress.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 IMPORT_RUNNING"})
    @PostMapping("/jobs/{id}/reversal")
    @ResponseStatus(HttpStatus.ACCEPTED)
    ImportJob undo(@PathVariable UUID id) {
        if (!jobs.undo(id)) {
            throw ProductProblem.importRunning();
        }
        return find(id);
    }

    /// @param id the import job ID
    @Operation(
            summary = "List products kept after an undo",
            description =
                    """
                    `fields` lists the fields that were not restored, and is empty for a new
                    product.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/jobs/{id}/kept-wines")
    List<KeptWine> listRetained(@PathVariable UUID id) {
        return imported.keptWines(find(id).id());
    }

    /// A misspelt `priceFactor` or `forSale` would put wines on sale at the wrong price.
    private static void requireKnownParameters(HttpServletRequest request) {
        var options = Stream.of(ImportOptions.class.getRecordComponents()).map(it -> it.getName());
        var others =
                Stream.of(ColumnChoice.parametersAnd("answers", "asDrafts", "fileName", "guided"));
        KnownParameters.require(request, Stream.concat(others, options).toArray(String[]::new));
    }

    static ProblemException notFound(UUID id) {
        return new ProblemException(
                CommonProblem.NOT_FOUND, "There is no import with the id " + id);
    }
}
