package com.winemall.order.sales.management;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.order.sales.web.SaleView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff open, close, pause and resume a sale, and write off its broken units.
@Tag(name = "Sale")
@RestController
@RequestMapping("/api/sales")
class RunSaleController {

    private final RunSaleHandler runHandler;
    private final SaleHolidayPolicy holidayPolicy;
    private final SaleFinder saleFinder;
    private final SaleViewAssembler views;
    private final SaleProblemMapper problemMapper;
    private final IdempotencyService idempotency;

    RunSaleController(
            RunSaleHandler runHandler,
            SaleHolidayPolicy holidayPolicy,
            SaleFinder saleFinder,
            SaleViewAssembler views,
            SaleProblemMapper problemMapper,
            IdempotencyService idempotency) {
        this.runHandler = runHandler;
        this.holidayPolicy = holidayPolicy;
        this.saleFinder = saleFinder;
        this.views = views;
        this.problemMapper = problemMapper;
        this.idempotency = idempotency;
    }

    /// @param id the sale ID
    @Operation(
            summary = "Open a sale",
            description =
                    """
                    Opens the sale immediately; an allocation sends its offers. The request is
                    idempotent. Returns 503 if product-service does not respond within 8 s; the sale
                    then opens when it does.

                    - `NOT_ENOUGH_STOCK` (with `available`): none of the wines could open.
                    - `WRONG_STATUS` (with `saleStatus`): also returned while a lottery with an
                      extended window is open.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 NOT_ENOUGH_STOCK",
        "409 SALE_DURING_HOLIDAY",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/open")
    SaleView open(@PathVariable UUID id) {
        return view(id, runHandler.open(new SaleId(id), holidayPolicy::checkOpeningNow));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Close a sale",
            description =
                    """
                    Closes the sale, or ends an allocation's ordering period. The request is
                    idempotent.

                    Fails with `TERMS_PROMISED` while draw entries are waiting, either in a release
                    with an extended `lotteryWindow` or for released units in a drawn ballot. Before
                    its draw, a ballot with entrants fails with `WRONG_STATUS`. Cancel such a sale
                    instead, which notifies its entrants.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 TERMS_PROMISED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/close")
    SaleView close(@PathVariable UUID id) {
        return view(id, runHandler.close(new SaleId(id)));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Pause a release",
            description = "Suspends admissions to an open release. The request is idempotent.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/pause")
    SaleView pause(@PathVariable UUID id) {
        return view(id, runHandler.pause(new SaleId(id)));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Resume a release",
            description =
                    """
                    Resumes admissions to an open release that was paused. The request is
                    idempotent.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/resume")
    SaleView resume(@PathVariable UUID id) {
        return view(id, runHandler.resume(new SaleId(id)));
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Write off a sale's stock",
            description =
                    """
                    Removes broken or lost units from the sale. They are deducted from stock shortly
                    afterwards, and cannot be sold in between. `UNITS_PROMISED` includes `promised`.
                    Fails with `WRONG_STATUS` if the sale is only scheduled, is acquiring more units
                    or has ended. Allocations allow write-offs until their leftover units are
                    transferred.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 UNITS_PROMISED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/write-offs")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = SaleView.class)))
    ResponseEntity<?> writeOff(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewWriteOff body) {
        return idempotency.once(
                caller,
                request,
                Arrays.asList(productId, body),
                () ->
                        ResponseEntity.ok(
                                view(
                                        id,
                                        runHandler.writeOff(
                                                saleFinder.item(id, productId).id(),
                                                body.quantity(),
                                                body.reason()))));
    }

    private SaleView view(UUID id, Optional<Outcome> result) {
        problemMapper.saleOrThrow(id, result);
        return views.of(saleFinder.storedOffer(id));
    }

    /// A request to write off a sale's stock.
    ///
    /// @param quantity the number of units to write off
    /// @param reason the reason recorded in the stock ledger
    record NewWriteOff(
            @NotNull @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
            @NotBlank @Size(max = 500) String reason)
            implements StrictBody {}
}
