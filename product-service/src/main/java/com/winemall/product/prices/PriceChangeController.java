package com.winemall.product.prices;

import com.winemall.product.ProductProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/price-changes")
class PriceChangeController {

    /// The ids have to fit into the body of one request, and the wines into one transaction.
    private static final int WINES_MAX = 6_000;

    private final PriceChangeRepository changes;
    private final PriceChangeQueryRepository queries;
    private final IdempotencyService idempotency;
    private final IdGenerator ids;

    PriceChangeController(
            PriceChangeRepository changes,
            PriceChangeQueryRepository queries,
            IdempotencyService idempotency,
            IdGenerator ids) {
        this.changes = changes;
        this.queries = queries;
        this.idempotency = idempotency;
        this.ids = ids;
    }

    @Operation(
            summary = "Preview a bulk price change",
            description =
                    """
                    Calculates new prices for up to 6,000 products in any status, without applying
                    them. The preview is kept for 7 days.

                    - The `rule` has either `percent` or `amount`, which is negative to lower
                      prices. Amounts are in minor units.
                    - A case changes by `amount` for each of its bottles, unless `perBottle` is
                      false.
                    - Each new price is rounded to the nearest multiple of `roundTo`, plus `ending`:
                      100 and 90 give prices such as 24.90. By default they are 1 and 0. Rounding
                      never moves a price against the rule's direction.

                    `changed` counts the prices that would change, and `skipped` the skipped
                    products.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRODUCT_NOT_FOUND")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = PriceChange.class)))
    ResponseEntity<?> preview(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewPriceChange body) {
        var violations = body.rule().contradictions();
        if (!violations.isEmpty()) {
            throw ProblemException.invalid(violations);
        }
        return idempotency.once(caller, request, body, () -> add(caller, body));
    }

    private ResponseEntity<PriceChange> add(Caller caller, NewPriceChange body) {
        var id = ids.next();
        var unknown = changes.preview(id, Set.copyOf(body.ids()), body.rule(), caller);
        if (!unknown.isEmpty()) {
            throw ProductProblem.notFound(unknown.getFirst());
        }
        return ResponseEntity.created(URI.create("/api/price-changes/" + id)).body(find(id));
    }

    @Operation(
            summary = "List bulk price changes",
            description =
                    """
                    Returns changes applied in the last 365 days, newest first. Previews are
                    excluded.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<PriceChange> list(@Valid Paging paging) {
        paging.rejectAfter();
        return queries.applied(paging);
    }

    /// @param id the price change ID
    @Operation(
            summary = "Retrieve a bulk price change",
            description =
                    """
                    Of the `changed` prices, `undone` counts those restored by an undo and `kept`
                    those that could not be restored.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @GetMapping("/{id}")
    PriceChange find(@PathVariable UUID id) {
        return queries.find(id)
                .orElseThrow(() ->
                        new ProblemException(
                                ProductProblem.PRICE_CHANGE_NOT_FOUND,
                                "There is no price change with the id " + id));
    }

    /// @param id the price change ID
    @Operation(
            summary = "List a price change's lines",
            description =
                    """
                    Kept and skipped products come first, followed by the largest percentage
                    changes. `currentPrice` and `status` are absent if the wine was deleted.
                    `inSale` is true if the product is in a scheduled or open sale. The
                    `outcome` is one of these:

                    - `PLANNED`, `APPLIED` and `UNDONE`: the line has the same status as the price
                      change.
                    - `UNCHANGED`: the change is lost in rounding.
                    - `TOO_LOW` and `TOO_HIGH`: the price would be zero or less, or above the
                      maximum.
                    - `CHANGED_MEANWHILE`: skipped, because the product was repriced, resized or
                      deleted after the preview.
                    - `KEPT`: the same happened after the change, so the undo skipped it.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @GetMapping("/{id}/lines")
    PageOf<PriceChangeLine> listLines(@PathVariable UUID id, @Valid Paging paging) {
        paging.rejectAfter();
        return queries.lines(find(id), paging);
    }

    /// @param id the price change ID
    @Operation(
            summary = "Apply a bulk price change",
            description =
                    """
                    Atomically reprices every product whose price and size still match the preview.
                    A retry has no effect, even after an undo.

                    As with `PATCH /api/products/{id}`, orders and open sales keep their
                    prices, and `priceBefore` shows a price cut.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @PostMapping("/{id}/application")
    PriceChange apply(Caller caller, @PathVariable UUID id) {
        changes.apply(id, caller);
        return find(id);
    }

    /// @param id the price change ID
    @Operation(
            summary = "Undo a bulk price change",
            description =
                    """
                    Restores the previous price of every product whose price and size are unchanged
                    since. The rest are `KEPT`, and a retry attempts only those. Undone prices still
                    count towards `priceBefore`, because customers could buy at them.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 PRICE_CHANGE_NOT_FOUND", "409 PRICE_CHANGE_NOT_APPLIED"})
    @PostMapping("/{id}/reversal")
    PriceChange undo(Caller caller, @PathVariable UUID id) {
        boolean wasApplied = changes.undo(id, caller);
        var change = find(id);
        if (!wasApplied) {
            throw new ProblemException(
                    ProductProblem.PRICE_CHANGE_NOT_APPLIED,
                    "A preview has changed no price, so there is nothing to undo");
        }
        return change;
    }

    /// A request to preview a bulk price change.
    ///
    /// @param ids the product IDs
    /// @param rule the pricing rule
    record NewPriceChange(
            @NotNull @Size(min = 1, max = WINES_MAX) List<@NotNull UUID> ids,
            @NotNull @Valid PriceRule rule)
            implements StrictBody {}
}
