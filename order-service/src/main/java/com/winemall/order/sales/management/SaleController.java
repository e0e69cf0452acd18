package com.winemall.order.sales.management;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.order.sales.web.SaleView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lists, shows, updates and deletes sales.
@RestController
@RequestMapping("/api/sales")
class SaleController {

    private final SaleRepository sales;
    private final SaleFinder saleFinder;
    private final SaleViewAssembler views;
    private final SaleProblemMapper problemMapper;
    private final RunSaleHandler runHandler;
    private final SalePlanValidator validator;

    SaleController(
            SaleRepository sales,
            SaleFinder saleFinder,
            SaleViewAssembler views,
            SaleProblemMapper problemMapper,
            RunSaleHandler runHandler,
            SalePlanValidator validator) {
        this.sales = sales;
        this.saleFinder = saleFinder;
        this.views = views;
        this.problemMapper = problemMapper;
        this.runHandler = runHandler;
        this.validator = validator;
    }

    /// @param current whether to list only scheduled and open sales
    @Operation(
            summary = "List sales",
            description =
                    """
                    Returns releases and ballots, most recently created first. Allocations are not
                    included. See `GET /api/sales/{id}` for details of the fields.
                    """)
    @PermitAll
    @GetMapping
    PageOf<SaleView> list(
            @Valid Paging paging, @RequestParam(defaultValue = "false") boolean current) {
        var content =
                views.ofOffers(
                        sales.offersOf(
                                sales.page(
                                        SaleKind.RELEASE,
                                        current,
                                        paging.after(),
                                        paging.offset(),
                                        paging.size())));
        return PageOf.of(content, paging, () -> sales.count(SaleKind.RELEASE, current));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Retrieve a sale",
            description =
                    """
                    `price` is null until it is known. A `SCHEDULED` sale with the `reason`
                    `NOT_ENOUGH_STOCK` has only `available` units, and does not open until the
                    `missing` units arrive. A `PAUSED` sale's `reason` is `OPERATOR` or `DRIFT`.

                    `items` lists each wine. The matching top-level fields describe the first wine,
                    with two exceptions: `status` is the first of `PAUSED`, `OPEN`, `SOLD_OUT`,
                    `SCHEDULED` and `CLOSED` that any item has, and `cancellationMessage` is present only if
                    all wines were cancelled.

                    Ballots include `ballot`, in which large counts can be 5 s stale. A ballot is
                    `OPEN` from `startsAt` to `endsAt`, and until then released bottles go to the
                    next entries in the draw. `endsAt` is extended if the draw has not happened by
                    then, and by any shop holiday after the draw.
                    """)
    @PermitAll
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/{id}")
    SaleView find(@PathVariable UUID id) {
        return views.of(saleFinder.offer(id));
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Update a sale",
            description =
                    """
                    All fields can be updated until 5 s before the start, or before the lottery
                    opens if its window is longer than the default. After that, only `endsAt`,
                    `paymentWindow`, `paymentMethods` and `quantity` can change. Added units go to the
                    waitlist first, and removed units return to stock. Send `null` to clear `price`,
                    `paymentWindow`, `arrivalsPerSecond`, `tiers`, `safeguards` or `paymentMethods`.
                    `ballot` is replaced as a whole.

                    - `WRONG_STATUS`: includes `saleStatus`.
                    - `NOT_ENOUGH_STOCK`: `available` is the maximum quantity. Increasing `quantity`
                      can also time out with 503 after 2 s; retry the request.
                    - `UNITS_PROMISED`: `promised` is the minimum quantity.
                    - `TERMS_PROMISED`: `term` identifies the field. Once a ballot has an entry, or
                      while customers await a release's draw or are on its waitlist, an update
                      cannot shorten `paymentWindow`, bring `endsAt` forward, remove a payment
                      method from any customer, or reduce `quantity`.

                    **Multiple wines.** Quantity, price and limits apply to `productId`, or to the
                    first wine by default. `items` replaces all wines, which can be added, removed
                    or reordered until one of them has its stock allotted. A wine that is to receive
                    an allocation's leftovers cannot be removed or moved to first place
                    (`SALE_IS_TARGET_RELEASE`). An allocation's list must be empty before another wine
                    becomes the first. If the update is rejected for one wine, none changes, with
                    one exception: when several open wines request more units, successful increases
                    are kept despite `NOT_ENOUGH_STOCK`.

                    **Allocations** cannot change wine or price once their stock is reserved, and
                    `quantity` must cover all shares and manual grants. After opening, `endsAt` can
                    only move later. Other fields are still updated when the request fails with
                    `NOT_ENOUGH_STOCK`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 SALE_IS_TARGET_RELEASE",
        "409 NOT_ENOUGH_STOCK",
        "409 OVER_ALLOCATED",
        "409 SALE_DURING_HOLIDAY",
        "409 TERMS_PROMISED",
        "409 UNITS_PROMISED",
        "409 WRONG_STATUS"
    })
    @PatchMapping("/{id}")
    SaleView change(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody SalePatch body) {
        return view(
                id,
                runHandler.replan(
                        new SaleId(id),
                        offer -> validator.plansAfter(offer, body, productId),
                        plan ->
                                saleFinder.requireValid(
                                        saleFinder.item(id, null).leftover(), plan, "leftover."),
                        caller.name()));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Delete a sale",
            description =
                    """
                    Closes and hides a sale that has had no participants, and returns its units to
                    stock. An allocation's open offers are withdrawn by email.

                    - `SALE_HAS_CUSTOMERS`: the sale has had an admission, a waitlist entry or an
                      allocation order.
                    - `SALE_IS_TARGET_RELEASE`: the sale is the target of an allocation's `leftover`.
                    - `SALE_STILL_OPEN`: applies from when the sale's units are allotted (at the
                      earliest 5 s before its start) until shortly after it closes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 SALE_HAS_CUSTOMERS",
        "409 SALE_IS_TARGET_RELEASE",
        "409 SALE_STILL_OPEN"
    })
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable UUID id) {
        problemMapper.saleOrThrow(id, runHandler.delete(new SaleId(id), caller.name()));
    }

    private SaleView view(UUID id, Optional<Outcome> result) {
        problemMapper.saleOrThrow(id, result);
        return views.of(saleFinder.storedOffer(id));
    }
}
