package com.winemall.product.imports;

import com.winemall.product.ProductProblem;
import com.winemall.spreadsheets.CsvWriter;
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
import java.util.Map;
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
    private final WineLists lists;
    private final ImportProducts importing;
    private final Idempotency idempotency;

    ProductFileController(
            ProductSheet sheet,
            WineLists lists,
            ImportProducts importing,
            Idempotency idempotency) {
        this.lists = lists;
        this.sheet = sheet;
        this.importing = importing;
        this.idempotency = idempotency;
    }

    /// Only staff can download the file, because it contains the managers' email addresses.
    @GetMapping(produces = "text/csv")
    ResponseEntity<StreamingResponseBody> download(Caller caller) {
        if (!caller.isStaff()) {
            throw new ProblemException(CommonProblem.FORBIDDEN, "Only staff can have this file");
        }
        return CsvWriter.download("wines.csv", sheet::write);
    }

    /// @param dryRun whether to only report what would happen. A dry run stores nothing, not even
    ///   its idempotency key
    @Operation(summary = "Import a file of wines")
    @PostMapping(path = "/imports", consumes = "text/csv")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = ImportResult.Imported.class)))
    ResponseEntity<?> upload(
            Caller caller,
            HttpServletRequest request,
            @RequestParam(defaultValue = "false") boolean dryRun,
            @RequestBody byte[] file) {
        // Unknown parameters are refused, because a misspelt dryRun would really import the file.
        KnownParameters.require(request, "dryRun");
        var list = lists.byTitles(file);
        if (dryRun) {
            return answer(
                    ImportResult.of(importing.plan(list), list.file().columnsLeftOut(), true));
        }
        return idempotency.once(
                caller,
                request,
                file,
                () -> answer(importing.storeAll(list).orElseThrow(ProductProblem::importRunning)));
    }

    private static ResponseEntity<ImportResult> answer(ImportResult result) {
        return switch (result) {
            case ImportResult.Refused(var errors) ->
                    throw new ProblemException(
                            CommonProblem.INVALID_REQUEST,
                            "No row was imported. Correct the cells listed in errors",
                            Map.of("errors", errors));
            case ImportResult.Imported imported -> ResponseEntity.ok(imported);
        };
    }
}
