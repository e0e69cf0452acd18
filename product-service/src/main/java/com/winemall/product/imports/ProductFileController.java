package com.winemall.product.imports;

import com.winemall.product.imports.columns.WineListReader;
import com.winemall.product.imports.plan.ImportResult;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.spreadsheets.CellSeparator;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.export.CsvWriter;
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
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// All products as a CSV file, to be edited in a spreadsheet and sent back.
@RestController
@RequestMapping("/api/products")
class ProductFileController {

    private final ProductSheet sheet;
    private final WineListReader lists;
    private final ImportProductsHandler importing;
    private final IdempotencyService idempotency;

    ProductFileController(
            ProductSheet sheet,
            WineListReader lists,
            ImportProductsHandler importing,
            IdempotencyService idempotency) {
        this.lists = lists;
        this.sheet = sheet;
        this.importing = importing;
        this.idempotency = idempotency;
    }

    /// Only staff can download the file, because it contains the managers' email addresses.
    @PermitAll
    @HeavyWork(Workload.EXPORT)
    @GetMapping(produces = "text/csv")
    ResponseEntity<StreamingResponseBody> download(Caller caller) {
        if (!caller.isStaff()) {
            throw new ProblemException(
                    CommonProblem.FORBIDDEN, "Only staff can download this file");
        }
        return CsvWriter.download("wines.csv", sheet::write);
    }

    /// @param dryRun whether to report the result without storing anything, including the
    ///   idempotency key
    @Operation(
            summary = "Import products synchronously",
            description =
                    """
                    The body is a file in the export format of `GET /api/products` with `Accept:
                    text/csv`. The import runs in a single transaction, so send thousands of changes
                    to `POST /api/products/imports/jobs`. If any row is invalid, no row is stored,
                    and the response is 400 with the `row` and `field` of each error. `dryRun=true`
                    stores nothing.

                    Columns are detected by their headers, and values are parsed as `POST
                    /api/products/imports/preview` describes. Prices are also in minor units if
                    their column has only digits. Names are taken as they are, and missing values
                    are not filled in, so a new wine needs its `producer` and `initialStock`.
                    Pairings and scores are separated by semicolons: `James Suckling 95; Jancis
                    Robinson 17.5/20`. `facts` has a line for each fact: `Bottler: Weingut Adler`.

                    A row updates the wine that has its `id` or, failing that, its `sku`. Otherwise
                    it updates the wine that has its barcode, its LWIN or its name and producer,
                    together with the same vintage, bottle size and pack size. A row that matches no
                    wine creates one. In a row without `id`, empty cells and `initialStock` do not
                    change an existing wine, and an empty `forSale` never does. A row is invalid if
                    it would turn a wine into another one, by changing its vintage, bottle size or
                    pack size, or both its name and its producer. Only a row with the `id` of a wine
                    that is neither offered nor ordered may do that.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 IMPORT_RUNNING", "409 PRODUCT_OFFERED_OR_ORDERED"})
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/imports", consumes = "text/csv")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ImportResult.Imported.class)))
    ResponseEntity<?> upload(
            Caller caller,
            HttpServletRequest request,
            @RequestParam(defaultValue = "false") boolean dryRun,
            @Parameter(description = ColumnChoice.SHEETS) @RequestParam(required = false)
                    @Nullable String sheets,
            @Parameter(description = ColumnChoice.CHARSET) @RequestParam(required = false)
                    @Nullable String charset,
            @Parameter(description = ColumnChoice.SEPARATOR) @RequestParam(required = false)
                    @Nullable CellSeparator separator,
            @RequestBody byte[] file) {
        // Unknown parameters are rejected, because a misspelt dryRun would really import the file.
        KnownParameters.require(request, "dryRun", "sheets", "charset", "separator");
        var format =
                ColumnChoice.NONE
                        .with()
                        .sheets(sheets)
                        .charset(charset)
                        .separator(separator)
                        .build();
        var list = lists.byTitles(file, format);
        return dryRun
                ? ResponseEntity.ok(importing.dryRun(list))
                : idempotency.once(
                        caller, request, file, () -> ResponseEntity.ok(importing.storeAll(list)));
    }
}
