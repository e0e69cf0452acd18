package com.winemall.product.pos;

import com.winemall.contracts.ProductId;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.input.KnownParameters;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/products/stock-updates")
class StockUpdateController {

    private static final String FILE = MediaType.APPLICATION_OCTET_STREAM_VALUE;
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    private final UpdateStockHandler updating;
    private final ColumnChoiceService choices;
    private final CurrentSettings settings;
    private final Clock clock;

    StockUpdateController(
            UpdateStockHandler updating,
            ColumnChoiceService choices,
            CurrentSettings settings,
            Clock clock) {
        this.updating = updating;
        this.choices = choices;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param preview whether to return the result without changing stock
    @Operation(
            summary = "Create a stock update",
            description =
                    """
                    Records up to 200 lines of point of sale (POS) sales, adjustments, deliveries
                    or stock counts; see `docs/how-to/integrations.md`. `COUNT` requires an `at` that is
                    not in the future, and the other kinds a `reference`. `taking` shows the sources of a
                    decrease. A count returns 503 while order-service is unavailable.
                    """)
    @RolesAllowed("CELLAR")
    @PostMapping
    StockUpdateResult lines(
            Caller caller,
            HttpServletRequest request,
            @RequestParam(defaultValue = "false") boolean preview,
            @Valid @RequestBody StockUpdate body) {
        KnownParameters.require(request, "preview");
        var at = timeOf(body.kind(), body.at());
        var reference = body.kind() == UpdateKind.COUNT ? at.toString() : body.reference();
        if (reference == null || reference.isBlank()) {
            throw ProblemException.invalid(
                    "reference", "is required for differences and deliveries");
        }
        List<UpdateLine> lines = new ArrayList<>();
        for (var line : body.lines()) {
            lines.add(
                    UpdateLine.undated(
                            lines.size() + 1, line.wine(), line.quantity(), reference, at));
        }
        return updating.handle(
                new UpdateStock(body.kind(), lines, caller.name(), preview, Upload.NONE));
    }

    @Operation(
            summary = "Preview a stock file's columns",
            description =
                    "Returns the column mapping and the first rows' values, without importing anything.")
    @RolesAllowed("CELLAR")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/files/columns", consumes = FILE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        var region = settings.get().region();
        var now = clock.instant().atZone(region.zone());
        return choices.preview(
                StockFile.LAYOUT,
                choices.open(file, choice),
                choice,
                mapped -> StockFileValues.of(mapped, now, region.country()));
    }

    /// @param kind the meaning of the quantities: units sold (`SALES`), signed adjustments
    ///   (`DIFFERENCES`), units received (`DELIVERIES`) or a stocktake (`COUNT`)
    /// @param at the time of the count, or of rows without their own time; by default now. A row
    ///   whose date is another day counts as sold at the end of that day
    /// @param day the sales day of rows without a date. Only for `SALES` and `DIFFERENCES`
    /// @param reference the deduplication reference for rows without a receipt number, which need
    ///   it or a `day`. With a `day`, it distinguishes the files of several registers
    /// @param earlierFile whether a file without receipt numbers replaces the other files of its
    ///   `day` and `reference` (`REPLACE`), or counts beside them (`ADD`). With a `reference`, the
    ///   default is `REPLACE`
    /// @param dayOfCount whether rows with a date but no time came `BEFORE` or `AFTER` a count of
    ///   their wine on that day
    /// @param preview whether to return the result without changing stock
    @Operation(
            summary = "Import a stock file",
            description =
                    """
                    Works like `POST /api/products/stock-updates`, but reads the lines from a file.
                    See `docs/how-to/integrations.md` for the format.
                    """)
    @RolesAllowed("CELLAR")
    @ProblemCodes({"409 DAY_HAS_FILE", "409 COUNTED_THAT_DAY"})
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/files", consumes = FILE)
    StockUpdateResult file(
            Caller caller,
            HttpServletRequest request,
            ColumnChoice choice,
            @RequestParam FileKind kind,
            @RequestParam(required = false) @Nullable Instant at,
            @RequestParam(required = false) @Nullable LocalDate day,
            @RequestParam(required = false) @Nullable String reference,
            @RequestParam(required = false) Upload.@Nullable EarlierFile earlierFile,
            @RequestParam(required = false) Upload.@Nullable DayOfCount dayOfCount,
            @RequestParam(defaultValue = "false") boolean preview,
            @RequestBody byte[] file) {
        KnownParameters.require(
                request,
                ColumnChoice.parametersAnd(
                        "kind", "at", "day", "reference", "earlierFile", "dayOfCount", "preview"));
        var meaning =
                switch (kind) {
                    case SALES, DIFFERENCES -> UpdateKind.DIFFERENCES;
                    case DELIVERIES -> UpdateKind.DELIVERIES;
                    case COUNT -> UpdateKind.COUNT;
                };
        var time = timeOf(meaning, at);
        var mapped = choices.read(StockFile.LAYOUT, choices.open(file, choice), choice);
        if (!mapped.has("sku") && !mapped.has("barcode")) {
            throw ProblemException.invalid("columns", "must include the sku or the barcode");
        }
        var region = settings.get().region();
        var now = clock.instant().atZone(region.zone());
        var name = reference == null || reference.isBlank() ? "" : reference;
        var upload =
                new Upload(day, name, !StockFile.lacksReceipts(mapped), earlierFile, dayOfCount);
        requireIdentity(upload, meaning, now.toLocalDate());
        var lines =
                kind == FileKind.COUNT
                        ? StockFile.count(mapped, time)
                        : StockFile.differences(
                                mapped,
                                kind == FileKind.SALES ? -1 : 1,
                                upload,
                                time,
                                now,
                                region.country());
        var result =
                updating.handle(new UpdateStock(meaning, lines, caller.name(), preview, upload));
        if (!preview) {
            choices.save(mapped);
        }
        return result;
    }

    /// The content cannot identify a file: a corrected one differs, and two days may be equal.
    private static void requireIdentity(Upload upload, UpdateKind kind, LocalDate today) {
        var day = upload.day();
        var reference = upload.reference();
        if (day != null && kind != UpdateKind.DIFFERENCES) {
            throw ProblemException.invalid("day", "is only for SALES and DIFFERENCES");
        }
        if (day != null && day.isAfter(today)) {
            throw ProblemException.invalid("day", "cannot be in the future");
        }
        if (reference.length() > StockFile.REFERENCE_MAX) {
            throw ProblemException.invalid(
                    "reference", "must have at most " + StockFile.REFERENCE_MAX + " characters");
        }
        if (day == null && upload.earlierFile() != null) {
            throw ProblemException.invalid("earlierFile", "is only for a file with a day");
        }
        if (kind != UpdateKind.COUNT
                && !upload.hasReceipts()
                && day == null
                && reference.isEmpty()) {
            throw kind == UpdateKind.DELIVERIES
                    ? ProblemException.invalid(
                            "reference", "is required for rows without a receipt number")
                    : ProblemException.invalid(
                            "day",
                            "is required for rows without a receipt number, unless they have a reference");
        }
    }

    private Instant timeOf(UpdateKind kind, @Nullable Instant at) {
        var now = clock.instant();
        if (kind == UpdateKind.COUNT && (at == null || at.isAfter(now.plus(CLOCK_SKEW_MAX)))) {
            throw ProblemException.invalid(
                    "at", "must be the time of the count, which cannot be in the future");
        }
        return at == null ? now : at.truncatedTo(ChronoUnit.MICROS);
    }

    enum FileKind {
        /// Differences with the opposite sign, as a POS sales report has them.
        SALES,
        DIFFERENCES,
        DELIVERIES,
        COUNT
    }

    /// A stock update from a point of sale (POS).
    ///
    /// @param kind `DIFFERENCES` for sales and their corrections, `DELIVERIES` for units received,
    ///   or `COUNT` for a stocktake that includes paid units still in the shop
    /// @param reference the deduplication reference, such as a receipt number; required except for
    ///   `COUNT`
    /// @param at when the units were sold, delivered or counted; required for `COUNT`
    /// @param lines the quantities by product
    record StockUpdate(
            @NotNull UpdateKind kind,
            @Nullable @Size(max = StockFile.REFERENCE_MAX) String reference,
            @Nullable Instant at,
            @NotNull @Size(min = 1, max = 200) List<@NotNull @Valid StockUpdateLine> lines)
            implements StrictBody {}

    /// A stock update line, which identifies its product by ID, SKU or barcode.
    ///
    /// @param productId the product ID
    /// @param sku the merchant's stock keeping unit (SKU)
    /// @param barcode the product barcode
    /// @param quantity the units counted, or the change in units (negative for a sale)
    record StockUpdateLine(
            @Nullable UUID productId,
            @Nullable @Size(max = 100) String sku,
            @Nullable @Size(max = 500) String barcode,
            @NotNull @Min(-StockReport.QUANTITY_MAX) @Max(StockReport.QUANTITY_MAX)
                    Integer quantity)
            implements StrictBody {

        WineNumber wine() {
            return new WineNumber(
                    productId == null ? null : new ProductId(productId),
                    Objects.requireNonNullElse(sku, ""),
                    Objects.requireNonNullElse(barcode, ""));
        }
    }
}
