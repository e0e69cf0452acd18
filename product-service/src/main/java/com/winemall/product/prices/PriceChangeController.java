package com.winemall.product.prices;

import com.winemall.product.ProductProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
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

    private final PriceChanges changes;
    private final PriceChangeQueries queries;
    private final Idempotency idempotency;
    private final IdGenerator ids;

    PriceChangeController(
            PriceChanges changes,
            PriceChangeQueries queries,
            Idempotency idempotency,
            IdGenerator ids) {
        this.changes = changes;
        this.queries = queries;
        this.idempotency = idempotency;
        this.ids = ids;
    }

    @Operation(
            summary = "Preview a change of many prices",
            description =
                    """
                    The call stores the old and the new price of up to 6,000 wines, in any status,
                    and changes none of them. The preview is kept for 7 days.

                    - The `rule` has either `percent` or `amount`, which is negative to lower
                      prices. Amounts are in minor units.
                    - A case changes by `amount` for each of its bottles, unless `perBottle` is
                      false.
                    - Each new price is rounded to the nearest multiple of `roundTo`, plus `ending`:
                      100 and 90 give prices such as 24.90. By default they are 1 and 0. Rounding
                      never moves a price in the other direction than the rule.

                    `changed` counts the prices that would change, and `leftOut` the other wines.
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
        var wrong = body.rule().contradictions();
        if (!wrong.isEmpty()) {
            throw ProblemException.invalid(wrong);
        }
        return idempotency.once(caller, request, body, () -> add(caller, body));
    }

    private ResponseEntity<PriceChange> add(Caller caller, NewPriceChange body) {
        var id = ids.next();
        var unknown = changes.preview(id, Set.copyOf(body.ids()), body.rule(), caller);
        if (!unknown.isEmpty()) {
            throw ProductProblem.notFound(unknown.getFirst());
        }
        return ResponseEntity.created(URI.create("/api/price-changes/" + id)).body(one(id));
    }

    @Operation(
            summary = "List the changes of many prices",
            description =
                    """
                    The list has the changes that were applied in the last 365 days, the latest
                    first. It has no previews.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<PriceChange> list(@Valid Paging paging) {
        paging.refuseAfter();
        return queries.applied(paging);
    }

    @Operation(
            summary = "Get a change of many prices",
            description =
                    """
                    `createdBy`, `appliedBy` and `undoneBy` name the members of staff. Of the
                    `changed` prices, `undone` have their former value again, and `kept` could not
                    get it.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @GetMapping("/{id}")
    PriceChange one(@PathVariable UUID id) {
        return queries.find(id)
                .orElseThrow(() ->
                        new ProblemException(
                                ProductProblem.PRICE_CHANGE_NOT_FOUND,
                                "There is no price change with the id " + id));
    }

    @Operation(
            summary = "List the old and new prices of a change",
            description =
                    """
                    The wines that were kept or left out come first, and then the largest changes in
                    percent. `currentPrice` and `status` are absent if the wine was deleted.
                    `inSale` says that a planned or open sale event has the wine. The `outcome` is
                    one of these:

                    - `PLANNED`, `APPLIED` and `UNDONE`: the wine follows the change.
                    - `UNCHANGED`: the change is too small for its rounding.
                    - `TOO_LOW` and `TOO_HIGH`: the price would be zero or less, or more than a wine
                      can cost.
                    - `CHANGED_MEANWHILE`: the wine got another price or size, or was deleted,
                      after the preview. The change has left it out.
                    - `KEPT`: the same happened after the change, so the undo has left it out.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @GetMapping("/{id}/lines")
    PageOf<PriceChangeLine> lines(@PathVariable UUID id, @Valid Paging paging) {
        paging.refuseAfter();
        return queries.lines(one(id), paging);
    }

    @Operation(
            summary = "Apply the prices of a preview",
            description =
                    """
                    Each wine that still has the price and the size of the preview gets its new
                    price, all at the same moment. A repeated call changes nothing, even after an
                    undo.

                    The prices take effect like that of `PATCH /api/products/{id}`. Orders and open
                    sale events keep their prices, and a cut is shown with `priceBefore`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 PRICE_CHANGE_NOT_FOUND")
    @PostMapping("/{id}/application")
    PriceChange apply(Caller caller, @PathVariable UUID id) {
        changes.apply(id, caller);
        return one(id);
    }

    @Operation(
            summary = "Undo a change of many prices",
            description =
                    """
                    Each wine that still has the price that the change gave it, and the same size,
                    gets its former price. The others are `KEPT`, and a further call tries only
                    these again. The undone prices still count for `priceBefore`, because customers
                    could buy at them.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 PRICE_CHANGE_NOT_FOUND", "409 PRICE_CHANGE_NOT_APPLIED"})
    @PostMapping("/{id}/reversal")
    PriceChange undo(Caller caller, @PathVariable UUID id) {
        boolean wasApplied = changes.undo(id, caller);
        var change = one(id);
        if (!wasApplied) {
            throw new ProblemException(
                    ProductProblem.PRICE_CHANGE_NOT_APPLIED,
                    "A preview has changed no price, so there is nothing to undo");
        }
        return change;
    }

    record NewPriceChange(
            @NotNull @Size(min = 1, max = WINES_MAX) List<@NotNull UUID> ids,
            @NotNull @Valid PriceRule rule)
            implements StrictBody {}
}
