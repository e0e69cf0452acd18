package com.winemall.order.sales.entry;

import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.web.ActionGuard;
import com.winemall.order.sales.web.EntryView;
import com.winemall.order.sales.web.NewEntry;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A customer's entry to a sale. The gateway sends all new entries in batches to
/// [EntryBatchController], which returns the responses that are described here.
@RestController
@RequestMapping("/api/sales/{id}/entries")
class EntryController {

    private final SaleEntryHandler entries;
    private final EntryValidator validator;
    private final SaleFinder saleFinder;
    private final ActionsByKind actions;
    private final IdempotencyService idempotency;

    EntryController(
            SaleEntryHandler entries,
            EntryValidator validator,
            SaleFinder saleFinder,
            ActionsByKind actions,
            IdempotencyService idempotency) {
        this.entries = entries;
        this.validator = validator;
        this.saleFinder = saleFinder;
        this.actions = actions;
        this.idempotency = idempotency;
    }

    /// @param id the sale ID
    /// @param ticket the entry queue ticket from a previous `QUEUED` response
    @Operation(
            summary = "Enter a sale",
            description =
                    """
                    Entering a release has one of these outcomes:

                    - 201 `ADMITTED`, with `Location`: order `orderId` was placed, and `number` is
                      the admission number, starting at 1. If the order ends unpaid, the customer
                      can enter again.
                    - 202 `WAITLISTED`: the customer is on the waitlist at `position`. Each released
                      unit goes to the first customer in line, who is emailed and must pay within
                      `paymentWindow`.
                    - 202 `QUEUED`, with `Retry-After`: the customer is in the entry queue. Retry
                      after `retryAfter` seconds, with `ticket` in the `Queue-Ticket` header.
                    - 202 `IN_LOTTERY`, only if `lotteryWindow` exceeds one second: retry at
                      `drawAt` with the same `Idempotency-Key` for the result. A losing entry gets
                      `WAITLISTED`, even without `hasWaitlist`. It gets `SOLD_OUT` if it requests more
                      than can become available, or `IN_LOTTERY` if the next tier's lottery is
                      already open.

                    Entries are all-or-nothing by default. With `acceptsFewer: true`, the customer
                    gets whatever is available at their turn, including in a lottery or on the
                    waitlist. A retry with the same `Idempotency-Key` keeps its place until the sale
                    ends.

                    - `INVALID_REQUEST`: also returned if the quantity exceeds `perCustomer`, or the
                      body is several kilobytes long.
                    - `INVALID_TICKET`: the ticket is forged, used up or issued to another customer.
                    - `INELIGIBLE`: the customer can never enter this sale.
                    - `CONFLICT_OF_INTEREST`: the caller is a staff member, and the sale is a ballot
                      or a release that they made decisions about.
                    - `SALE_NOT_OPEN`: the sale is paused, or has not reached this customer's
                      `startsAt`, which the error includes.
                    - `ALREADY_ENTERED`: includes the `orderId` of the customer's unpaid order, or
                      of the last paid order if another entry would exceed `perCustomer`.
                    - `IDEMPOTENCY_KEY_REUSED`: the key was used with a different `quantity` or
                      `acceptsFewer`.
                    - `SERVICE_UNAVAILABLE`: Redis is unavailable, or the customer's previous
                      request is still in progress.

                    **Multiple wines.** Send `items` instead of `quantity`, which refers to the
                    first wine. The entry produces one admission and one order. Without
                    `acceptsFewer`, the customer gets every wine in full or `SOLD_OUT`, and only
                    single-wine entries can join a waitlist. With it, the customer gets what remains
                    of each wine and joins the waitlist for each sold-out wine; reusing an
                    admission's key with an added wine then returns the original admission. A wine
                    that is cancelled or awaiting stock counts as sold out and has no waitlist. Each
                    filled waitlist position becomes a separate order. The top-level `position` in the
                    response is the best position across `items`.

                    **Minimum order.** `BELOW_MINIMUM` includes the `minimumBottles` that currently
                    applies to the customer: the sale's minimum or, if lower, all that the customer
                    has bought and could still get. Other customers' unpaid orders do not lower it,
                    because their bottles may be released. Only bottles that the entry would get
                    immediately count towards it. Draw entries are checked on submission, and
                    waitlist positions have no minimum.

                    **Ballots** return 202 `IN_LOTTERY`. The entry replaces the customer's previous
                    one, and a receipt is emailed unless nothing changed. `SALE_NOT_OPEN` also
                    applies to a wine awaiting stock. `SALE_CLOSED` applies after `entriesUntil`
                    and to a cancelled wine.

                    **Allocations** return 201 `ADMITTED` with one order for all requested units, or
                    fail; `acceptsFewer` is ignored. Units released by an earlier order can be
                    ordered again. The request fails with 400 if a wine is not on offer or the
                    quantity exceeds the remaining share, `INELIGIBLE` without a share, and
                    `ALREADY_ENTERED` if an order is unpaid or the share is used up.
                    `minimumBottles` is capped at the sum of the customer's shares, and applies to
                    every order.
                    """)
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "400 INVALID_TICKET",
        "403 CONFLICT_OF_INTEREST",
        "403 EMAIL_NOT_CONFIRMED",
        "403 INELIGIBLE",
        "404 SALE_NOT_FOUND",
        "409 ALREADY_ENTERED",
        "409 BELOW_MINIMUM",
        "409 SALE_CLOSED",
        "409 SALE_NOT_OPEN",
        "409 SHOP_ON_HOLIDAY",
        "409 SHOP_NOT_OPEN",
        "409 SOLD_OUT",
        "409 WRONG_STATUS",
        "503 SELLING_STOPPED"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            description = "ADMITTED",
            content = @Content(schema = @Schema(implementation = EntryView.class)))
    @ApiResponse(
            responseCode = "202",
            description = "WAITLISTED, QUEUED or IN_LOTTERY",
            content = @Content(schema = @Schema(implementation = EntryView.class)))
    ResponseEntity<?> enter(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestHeader(name = "Queue-Ticket", required = false) @Nullable String ticket,
            @Valid @RequestBody(required = false) @Nullable NewEntry body) {
        var idempotencyKey = idempotency.keyOf(caller, request);
        var key = idempotencyKey == null ? null : idempotencyKey.value();
        return entries.handleSingle(id, validator.check(id, caller, body, key, ticket, null));
    }

    /// @param id the sale ID
    /// @param productId the product ID, to withdraw from only one wine
    @Operation(
            summary = "Withdraw your entry",
            description =
                    """
                    Leaves the sale's waitlist, entry queue or lottery. A ballot entry can be
                    withdrawn until `entriesUntil`, and the withdrawal is confirmed by email. For an
                    allocation, this declines the offer: the customer gets no reminder, but keeps
                    the share until the allocation ends.
                    """)
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "403 INELIGIBLE",
        "404 SALE_NOT_FOUND",
        "404 NOT_WAITING",
        "409 SALE_CLOSED",
        "409 SALE_NOT_OPEN"
    })
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId) {
        var sale = SaleFinder.itemOf(saleFinder.offer(id), productId);
        if (productId == null) {
            actions.of(sale).leave(sale, caller);
        } else {
            actions.of(sale).leaveItem(sale, caller);
        }
    }

    /// @param id the sale ID
    /// @param optional true to return 204 instead of 404 if there is no entry
    @Operation(
            summary = "Retrieve your entry",
            description =
                    """
                    Fails with `ENTRY_NOT_FOUND` if the caller has no entry, unless `optional=true`.
                    For a multi-wine release, returns the latest unpaid order, or otherwise the
                    latest paid one; position changes are not pushed. For an allocation, returns the
                    latest order that has not ended.

                    After a ballot's draw, the outcome is `ADMITTED` with the latest `orderId`, or
                    `WAITLISTED` if the entry has not won yet. Each item then includes its `place`, the
                    units originally ordered (`won`), and any published winnings that the shop can
                    no longer supply (`lost`). An excluded entry has `excluded: true`, and an
                    `exclusionReason` until the ballot ends.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 ENTRY_NOT_FOUND", "404 SALE_NOT_FOUND"})
    @GetMapping("/me")
    @ApiResponse(responseCode = "200", description = "OK", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "204",
            description = "No entry, if it is optional",
            content = @Content)
    ResponseEntity<EntryView> findMine(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(defaultValue = "false") boolean optional) {
        var sale = saleFinder.get(id);
        try {
            return ResponseEntity.ok(
                    withOrderAction(actions.of(sale).entryOf(sale, caller), sale, caller));
        } catch (ProblemException e) {
            // Browsers log each 404 as an error.
            if (optional && e.problem().equals(SaleProblem.ENTRY_NOT_FOUND)) {
                return ResponseEntity.noContent().build();
            }
            throw e;
        }
    }

    /// A customer who waits for every wine would only get the same positions. These are the
    /// thousands who poll, so Redis is not asked again for them.
    private EntryView withOrderAction(EntryView entry, Sale sale, Caller caller) {
        var id = sale.id().value();
        boolean waitsForAll = entry.waitlistCount() == saleFinder.offer(id).items().size();
        return entry.withOrder(
                ActionGuard.decide(
                        waitsForAll,
                        () -> {
                            var validated = validator.check(id, caller, null, null, null, null);
                            if (!waitsForAll) {
                                actions.of(sale).checkEntry(validated);
                            }
                        }));
    }
}
