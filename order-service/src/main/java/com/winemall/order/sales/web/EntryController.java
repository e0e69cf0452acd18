package com.winemall.order.sales.web;

import com.winemall.contracts.ProductId;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.starter.web.Caller;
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
import jakarta.validation.constraints.Min;
import java.util.List;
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
/// [EntryBatchController], which gives the answers that are described here.
@RestController
@RequestMapping("/api/events/{id}/entries")
class EntryController {

    private final SaleEntries entries;
    private final KnownSales known;
    private final ActionsByKind actions;
    private final Idempotency idempotency;

    EntryController(
            SaleEntries entries, KnownSales known, ActionsByKind actions, Idempotency idempotency) {
        this.entries = entries;
        this.known = known;
        this.actions = actions;
        this.idempotency = idempotency;
    }

    @Operation(
            summary = "Enter a sale event",
            description =
                    """
                    An entry to a release gets one of these outcomes:

                    - 201 `ADMITTED`, with `Location`: the customer has the order `orderId`.
                      `number` is the place among the admitted customers, counted from 1. If the
                      order ends unpaid, its customer may enter again.
                    - 202 `WAITING`: the customer is on the waitlist at `position`. Each returned
                      unit goes to the first customer on it, who gets a mail and has the
                      `paymentWindow` to pay.
                    - 202 `QUEUED`, with `Retry-After`: the customer is in the waiting room. Repeat
                      the request after `retryAfter` seconds, with the `ticket` in the header
                      `Queue-Ticket`.
                    - 202 `IN_LOTTERY`, only with a `lotteryWindow` of more than a second: repeat
                      the request at `drawAt`, with the same `Idempotency-Key`, to get its result. A
                      lot that loses gets `WAITING`, also if the event has no `waitingLine`. It gets
                      `SOLD_OUT` if it asks for more than can come back, and `IN_LOTTERY` again if
                      the next tier's lottery is already open.

                    With `acceptsFewer: true`, the customer gets the units that are free at their
                    turn if these are fewer than `quantity`, also in a lottery or from the waitlist.
                    Otherwise they get all or none. A request with the same `Idempotency-Key` gets
                    the same place until the event ends.

                    - `INVALID_REQUEST` is also the answer for more units than `perCustomer`, and
                      for a body of several kilobytes.
                    - `INVALID_TICKET` means that the ticket is forged, belongs to another customer
                      or is used up.
                    - `INELIGIBLE` means that this customer can never enter this event.
                    - `CONFLICT_OF_INTEREST` is the answer for a member of staff who has decided
                      about the event.
                    - `EVENT_NOT_OPEN` is the answer before the `startsAt` that applies to this
                      customer, which the problem includes, and while the event is paused.
                    - `ALREADY_ENTERED` has the `orderId` of the customer's unpaid order, or of the
                      last paid one if another entry would exceed `perCustomer`.
                    - `IDEMPOTENCY_KEY_REUSED` means that the key was used with another `quantity`
                      or `acceptsFewer`.
                    - `SERVICE_UNAVAILABLE` means that Redis is down, or that an earlier request of
                      this customer is in progress.

                    **Several wines.** The entry takes `items` in place of `quantity`, which is for
                    the first wine, and gives one admission and one order. Without `acceptsFewer`,
                    the customer gets all wines in full or `SOLD_OUT`, and only an entry for one
                    wine can join a waitlist. With it, the customer gets what is left of each wine,
                    and joins the waitlist of each wine of which nothing is left; a request that
                    repeats the key of an admission and adds a wine then gets that admission again.
                    A wine that is cancelled or still lacks its units counts as sold out, and has no
                    waitlist. Each place that a waitlist serves is an order of its own. In the
                    `items` of the answer, `quantity` is what was admitted or what a lot asks for,
                    and 0 for a wine that only has a `position`. The `position` on top is the best
                    one.

                    `BELOW_MINIMUM` has the `minimumBottles` that this customer has to order now:
                    those of the event, or all that the customer has bought and could still get if
                    that is less. The bottles in other customers' unpaid orders could come back, so
                    they do not lower it. Only the bottles that the entry would get at once count
                    towards it. A lot is checked when it is taken, and a place on a waitlist has no
                    minimum.

                    **A ballot** answers 202 `IN_LOTTERY`. The entry replaces the customer's earlier
                    one, and its receipt is mailed unless nothing has changed. The answer is
                    `EVENT_NOT_OPEN` also for a wine that lacks its bottles, and `EVENT_CLOSED`
                    after `entriesUntil` and for a wine that was cancelled.

                    **An allocation** answers 201 `ADMITTED` with one order for all requested units,
                    or for none; `acceptsFewer` has no effect. The customer can take units again
                    that an order has given back. The answer is 400 for a wine that is not on offer
                    or for more units than are left of the share, `INELIGIBLE` without a share, and
                    `ALREADY_ENTERED` while an order is unpaid or when the whole share is taken.
                    `minimumBottles` is at most the sum of the customer's shares, and applies to
                    each order, also to a second one.
                    """)
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "400 INVALID_TICKET",
        "403 CONFLICT_OF_INTEREST",
        "403 EMAIL_NOT_CONFIRMED",
        "403 INELIGIBLE",
        "404 EVENT_NOT_FOUND",
        "409 ALREADY_ENTERED",
        "409 BELOW_MINIMUM",
        "409 EVENT_CLOSED",
        "409 EVENT_NOT_OPEN",
        "409 SHOP_CLOSED",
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
            description = "WAITING, QUEUED or IN_LOTTERY",
            content = @Content(schema = @Schema(implementation = EntryView.class)))
    ResponseEntity<?> enter(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestHeader(name = "Queue-Ticket", required = false) @Nullable String ticket,
            @Valid @RequestBody(required = false) @Nullable NewEntry body) {
        var idempotencyKey = idempotency.keyOf(caller, request);
        var key = idempotencyKey == null ? null : idempotencyKey.value();
        return entries.answerAlone(id, entries.check(id, caller, body, key, ticket, null));
    }

    /// Leaves the waitlist, the waiting room or the lottery, or declines the share of an
    /// allocation.
    @Operation(
            summary = "Leave the waitlist, the waiting room or the lottery of a sale event",
            description =
                    """
                    With `productId`, the call concerns only that wine. The entry to a ballot can be
                    withdrawn until `entriesUntil`, and a mail confirms that. In an allocation the
                    call declines the offer: the customer then gets no reminder, but keeps the share
                    until the end.
                    """)
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "403 INELIGIBLE",
        "404 EVENT_NOT_FOUND",
        "404 NOT_IN_QUEUE",
        "409 EVENT_CLOSED",
        "409 EVENT_NOT_OPEN"
    })
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId) {
        var sale = KnownSales.itemOf(known.offer(id), productId);
        if (productId == null) {
            actions.of(sale).leave(sale, caller);
        } else {
            actions.of(sale).leaveItem(sale, caller);
        }
    }

    @Operation(
            summary = "Get the customer's entry in a sale event",
            description =
                    """
                    Without an entry, the answer is `ENTRY_NOT_FOUND`, or 204 with `optional=true`.
                    In a release of several wines it shows the latest unpaid order, or else the
                    latest paid one, and changes of a position are not pushed. In an allocation it
                    shows the customer's last order that has not ended.

                    After the draw of a ballot, the outcome is `ADMITTED` with the newest `orderId`,
                    or `WAITING` without a win so far. Each item then has its `place`, and in `won`
                    the units with which its `orderId` was placed. `lost` counts further units of
                    its published win that the shop no longer has. `excluded` is true while staff
                    have excluded the entry, and `exclusionReason` has their words until the ballot
                    has ended.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 ENTRY_NOT_FOUND", "404 EVENT_NOT_FOUND"})
    @GetMapping("/me")
    @ApiResponse(responseCode = "200", description = "OK", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "204",
            description = "No entry, if it is optional",
            content = @Content)
    ResponseEntity<EntryView> mine(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(defaultValue = "false") boolean optional) {
        var sale = known.get(id);
        try {
            return ResponseEntity.ok(actions.of(sale).entryOf(sale, caller));
        } catch (ProblemException e) {
            // Browsers log each 404 as an error.
            if (optional && e.problem().equals(SaleProblem.ENTRY_NOT_FOUND)) {
                return ResponseEntity.noContent().build();
            }
            throw e;
        }
    }

    /// @param items the wines that the customer asks for, in place of `quantity`
    /// @param quantity of the offer's first wine; 1 if absent
    /// @param acceptsFewer if true, the customer takes fewer units when too few are left
    record NewEntry(
            @Nullable List<@Nullable WantedItem> items,
            @Nullable @Min(1) Integer quantity,
            @Nullable Boolean acceptsFewer) {}

    /// It has no validation annotations, because [SaleEntries] also has to check batched entries.
    ///
    /// @param quantity 0 is the same as leaving the wine out
    record WantedItem(ProductId productId, Integer quantity) {}
}
