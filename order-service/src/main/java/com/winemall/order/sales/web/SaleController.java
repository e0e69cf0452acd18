package com.winemall.order.sales.web;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.Stories;
import com.winemall.order.sales.core.Beacon;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.SaleKind;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.order.settings.ShopPictures;
import com.winemall.starter.clients.api.SaleStory;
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
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "Event")
@RestController
@RequestMapping("/api/events")
class SaleController {

    private static final String LOCATION = "/api/events/";

    private final Sales sales;
    private final KnownSales known;
    private final SaleViews views;
    private final SaleChanges changes;
    private final RunSaleHandler running;
    private final Idempotency idempotency;
    private final Stories stories;
    private final ShopPictures pictures;
    private final Beacon beacon;
    private final Clock clock;

    SaleController(
            Sales sales,
            KnownSales known,
            SaleViews views,
            SaleChanges changes,
            RunSaleHandler running,
            Idempotency idempotency,
            Stories stories,
            ShopPictures pictures,
            Beacon beacon,
            Clock clock) {
        this.sales = sales;
        this.known = known;
        this.views = views;
        this.changes = changes;
        this.running = running;
        this.idempotency = idempotency;
        this.stories = stories;
        this.pictures = pictures;
        this.beacon = beacon;
        this.clock = clock;
    }

    /// Waits a moment for product-service, so that the units are usually set aside when the
    /// response is sent.
    @Operation(
            summary = "Plan a release, an allocation or a ballot",
            description =
                    """
                    The event's units are set aside, and any that are `missing` are set aside as
                    they come in. By default `perCustomer` is 1, `price` is the list price, and
                    `waitingLine`, which gives the event a waitlist, is false.

                    - `tiers` open one after the other. A tier is for a grade or for a group, and
                      the last tier is for all customers. A tier whose group does not exist has no
                      customers. A tier can sell `quantity` units until the next one opens.
                    - `paymentWindow` is the time to pay for units from the waitlist or from an
                      allocation request. It is an ISO 8601 duration of up to `P30D`, and the shop's
                      default is `PT24H`. A window of an hour or more that would end between 22:00
                      and 9:00 ends at 9:00 instead.
                    - `story` is the body of `PUT /api/events/{id}/story`.
                    - `waysToPay` narrows the shop's payment methods, unless that would leave a
                      customer none.
                    - `safeguards` work against scripts. `lotteryWindow` is from `PT1S`, the
                      default, to `PT10M`. `confirmedBefore` admits accounts whose address was
                      confirmed or imported before that time, and `boughtBefore: true` admits
                      customers who paid for an order before the event was planned, unless all of
                      that money has gone back. If both are set, a customer has to meet only one of
                      them. With `reviewed: true`, related orders get the hold `REVIEW`.

                    **Several wines.** An event of any kind takes 1 to 12 `items` in place of
                    `productId`, `quantity` and `price`. They share its name, times, tiers,
                    safeguards and payment methods. An item's `tiers` has one element for each tier
                    of the event, and absent limits are those of the event. `minimumBottles`, up to
                    999, is the least that a customer has to order. A wine that lacks units does not
                    hold up the others, and joins when it has them.

                    **A ballot** has `ballot`, and no tiers, waitlist, waiting room, pause or
                    allocation requests. `startsAt` < `entriesUntil` ≤ `listClosesAt` < `drawAt` <
                    `endsAt`, and entries last eight weeks at most. By default the list closes at
                    `entriesUntil`, a person can win all wines, and the beacon is used if the shop
                    has one. A beacon proves something only to entrants who see the list before
                    `drawAt`, so leave at least an hour after `listClosesAt`. `usesBeacon` gets 400
                    if the server cannot verify a known round of the beacon.

                    **An allocation** has `kind: "ALLOCATION"`, and is for the customers on its
                    list, who can order their shares until `endsAt`. No offer is sent until it has
                    all units of a wine. Each customer gets one offer and one reminder, and the
                    offers are sent again when a further wine has its bottles. They contain the
                    `message` of up to 2,000 characters. `leftover.to` is `SALE` (the default),
                    `RELEASE` or `STAFF`.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = SaleView.class)))
    ResponseEntity<?> create(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewSale body) {
        var kind = Objects.requireNonNullElse(body.kind(), SaleKind.RELEASE);
        var plans = NewSale.requireValid(kind, body.plans(beacon), clock.instant());
        if (kind != SaleKind.ALLOCATION && body.leftover() != null) {
            throw ProblemException.invalid("leftover", "is for the kind ALLOCATION");
        }
        var leftover = Objects.requireNonNullElse(body.leftover(), Leftover.FOR_SALE);
        var story = body.story() == null ? null : body.story().story(pictures, "story.");
        var answer =
                idempotency.once(
                        caller,
                        request,
                        body,
                        () -> created(schedule(kind, plans, leftover, story)));
        // A repeated request also waits, because its stored answer was created before the wait.
        var location = Objects.requireNonNull(answer.getHeaders().getLocation()).getPath();
        var offer =
                running.awaitUnits(
                        new SaleId(UUID.fromString(location.substring(LOCATION.length()))));
        // Clients expect a new release to be SCHEDULED, and a new allocation to have its price.
        return kind == SaleKind.RELEASE && offer.items().stream().allMatch(it -> it.missing() == 0)
                ? answer
                : created(offer);
    }

    private Offer schedule(
            SaleKind kind, List<SalePlan> plans, Leftover leftover, @Nullable SaleStory story) {
        var offer =
                changes.schedule(kind, plans, it -> known.requireValid(leftover, it, "leftover."));
        if (story != null) {
            stories.store(offer.id(), story);
        }
        return offer;
    }

    private ResponseEntity<SaleView> created(Offer sale) {
        return ResponseEntity.created(URI.create(LOCATION + sale.id())).body(views.of(sale));
    }

    @Operation(
            summary = "List the releases",
            description =
                    """
                    The release or ballot that was planned last comes first. With `current=true`,
                    the list has only those that are planned or open. Allocations are not listed.
                    `GET /api/events/{id}` explains the fields.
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

    @Operation(
            summary = "Get a sale event",
            description =
                    """
                    `price` is null until it is known. `unpaid` counts the units of an open event
                    that become available again unless they are paid for, and `now` is the server's
                    time. `lotteryHash` is the hash of the secret of the lottery before the start.

                    A `SCHEDULED` event has the `reason` `NOT_ENOUGH_STOCK` if it has only
                    `available` units, and it does not open until the `missing` ones have come in.
                    The `reason` of a `PAUSED` event is `OPERATOR` or `DRIFT`.

                    `items` has each wine. The same fields on top are those of the first wine, with
                    two exceptions: `status` is the first of `PAUSED`, `OPEN`, `SOLD_OUT`,
                    `SCHEDULED` and `CLOSED` that an item has, and `calledOff` is present only if
                    all wines were cancelled.

                    A ballot has `ballot`, whose large counts can be 5 s old, and whose
                    `listReceipt` is the signed `listHash`. Its `status` is `OPEN` from `startsAt`
                    to `endsAt`; until then, bottles that come back go to the next lots. `endsAt`
                    moves if the draw has not happened by then, and by closed days after the draw.
                    """)
    @PermitAll
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/{id}")
    SaleView one(@PathVariable UUID id) {
        return views.of(known.offer(id));
    }

    @Operation(
            summary = "Change a sale event",
            description =
                    """
                    Every field can change until 5 s before the start, or before the lottery opens
                    if the event has a lottery window that is longer than the default. After that
                    only `endsAt`, `paymentWindow` and `waysToPay` can change, and `quantity` can
                    grow or fall. Added units go to the waitlist first, and removed ones go back to
                    the stock. `null` empties `price`, `paymentWindow`, `arrivalsPerSecond`,
                    `tiers`, `safeguards` and `waysToPay`. `ballot` is replaced as a whole.

                    - `WRONG_STATUS` has `eventStatus`.
                    - `NOT_ENOUGH_STOCK` has the largest possible quantity as `available`. Raising
                      `quantity` can also get 503 after 2 s; repeat the request then.
                    - `UNITS_PROMISED` has the lowest possible quantity as `promised`.
                    - `TERMS_PROMISED` names the field as `term`. From the first entry to a ballot
                      on, and while customers of a release wait for its draw or on its waitlist, a
                      change must not shorten `paymentWindow`, bring `endsAt` forward, take a
                      payment method from any customer, or lower `quantity`.

                    **Several wines.** The quantity, the price and the limits are those of the wine
                    in `productId`, or else of the first one. `items` replaces all wines, which can
                    be added, removed or reordered until the first of them has its allotment. One of
                    several wines that is to get the rest of an allocation cannot leave or become
                    the first (`EVENT_IS_HEIR`). An allocation's list has to be empty before another
                    of its wines becomes the first. A change that one wine refuses changes none. But
                    if several open wines ask for more units, those that get them keep them, even if
                    the answer is `NOT_ENOUGH_STOCK`.

                    **An allocation** cannot change its wine and price once it has its units, and
                    `quantity` cannot fall below the sum of the shares and the units that staff have
                    given by hand. Once it is open, `endsAt` can only be moved later. After
                    `NOT_ENOUGH_STOCK`, its other fields have still been changed.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 EVENT_IS_HEIR",
        "409 NOT_ENOUGH_STOCK",
        "409 OVER_ALLOCATED",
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
                running.replan(
                        new SaleId(id),
                        offer ->
                                NewSale.requireValid(
                                        offer.first().kind(),
                                        body.applyTo(offer, productId, beacon),
                                        clock.instant()),
                        plan ->
                                known.requireValid(
                                        known.item(id, null).leftover(), plan, "leftover."),
                        caller.name()));
    }

    @Operation(
            summary = "Write off broken bottles of a sale event",
            description =
                    """
                    The event has that many units fewer. They leave the stock a moment later, and
                    are not for sale in between. `UNITS_PROMISED` has `promised`. The answer is
                    `WRONG_STATUS` while the event is only planned or is getting more units, and
                    after its end. An allocation allows write-offs until its leftover units have
                    been passed on. With several wines, the call is about the one in `productId`, or
                    else about the first.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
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
                                        running.writeOff(
                                                known.item(id, productId).id(),
                                                body.quantity(),
                                                body.reason()))));
    }

    @Operation(
            summary = "Delete a sale event that no customer took part in",
            description =
                    """
                    The event is closed, can no longer be listed or found, and returns its units to
                    the stock. The open offers of an allocation are withdrawn by mail.

                    - `EVENT_HAS_CUSTOMERS` means that a customer was ever admitted or on the
                      waitlist, or that an allocation ever had an order.
                    - `EVENT_IS_HEIR` means that the event is the target release of an allocation's
                      `leftover`.
                    - `EVENT_STILL_OPEN` is the answer from the moment at which the event has its
                      units, which is at the earliest 5 s before its start, until shortly after it
                      was closed.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 EVENT_HAS_CUSTOMERS",
        "409 EVENT_IS_HEIR",
        "409 EVENT_STILL_OPEN"
    })
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable UUID id) {
        views.done(id, running.delete(new SaleId(id), caller.name()));
    }

    /// Waits a few seconds for product-service's answer.
    @Operation(
            summary = "Open a sale event now",
            description =
                    """
                    The call also succeeds if the event is already open. An allocation sends its
                    offers. `NOT_ENOUGH_STOCK` has `available`, and is the answer only if no wine
                    could open. `WRONG_STATUS` has `eventStatus`, and is also the answer while a
                    lottery with a longer window than the default is open. The answer is 503 if
                    product-service has not answered within 8 s; the event then opens when its
                    answer arrives.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 NOT_ENOUGH_STOCK",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/open")
    SaleView open(@PathVariable UUID id) {
        return view(id, running.open(new SaleId(id)));
    }

    @Operation(
            summary = "Close a sale event",
            description =
                    """
                    The call also succeeds if nothing changes. For an allocation, it ends the time
                    in which customers can order their shares.

                    The answer is `TERMS_PROMISED` while lots wait: those of a release with a longer
                    `lotteryWindow` than the default, or those of a drawn ballot that wait for units
                    that may come back. Before its draw, a ballot with entrants gets `WRONG_STATUS`.
                    Cancel such an event instead, which tells its entrants.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 TERMS_PROMISED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/close")
    SaleView close(@PathVariable UUID id) {
        return view(id, running.close(new SaleId(id)));
    }

    @Operation(
            summary = "Pause a release",
            description =
                    """
                    Only an open release can be paused. The call also succeeds if nothing changes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/pause")
    SaleView pause(@PathVariable UUID id) {
        return view(id, running.pause(new SaleId(id)));
    }

    @Operation(
            summary = "Resume a release",
            description =
                    """
                    Only an open release can be resumed. The call also succeeds if nothing changes.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping("/{id}/resume")
    SaleView resume(@PathVariable UUID id) {
        return view(id, running.resume(new SaleId(id)));
    }

    private SaleView view(UUID id, Optional<Outcome> result) {
        views.done(id, result);
        return views.of(known.storedOffer(id));
    }

    /// @param quantity the units that the sale loses
    /// @param reason for the ledger of the stock
    record NewWriteOff(
            @NotNull @Min(1) @Max(SalePlan.QUANTITY_MAX) Integer quantity,
            @NotBlank @Size(max = 500) String reason)
            implements StrictBody {}
}
