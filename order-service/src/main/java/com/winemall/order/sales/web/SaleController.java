package com.winemall.order.sales.web;

import com.winemall.contracts.SaleId;
import com.winemall.order.orders.PackSizeRepository;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.StoryRepository;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.settings.ShopPictureRepository;
import com.winemall.starter.clients.api.SaleStory;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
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

@RestController
@RequestMapping("/api/sales")
class SaleController {

    private static final String LOCATION = "/api/sales/";

    private final SaleRepository sales;
    private final SaleFinder saleFinder;
    private final SaleViewAssembler views;
    private final SaleChangeService saleChanges;
    private final RunSaleHandler runHandler;
    private final IdempotencyService idempotency;
    private final StoryRepository stories;
    private final ShopPictureRepository pictures;
    private final Beacon beacon;
    private final Clock clock;
    private final PackSizeRepository packSizes;

    SaleController(
            SaleRepository sales,
            SaleFinder saleFinder,
            SaleViewAssembler views,
            SaleChangeService saleChanges,
            RunSaleHandler runHandler,
            IdempotencyService idempotency,
            StoryRepository stories,
            ShopPictureRepository pictures,
            Beacon beacon,
            Clock clock,
            PackSizeRepository packSizes) {
        this.sales = sales;
        this.saleFinder = saleFinder;
        this.views = views;
        this.saleChanges = saleChanges;
        this.runHandler = runHandler;
        this.idempotency = idempotency;
        this.stories = stories;
        this.pictures = pictures;
        this.beacon = beacon;
        this.clock = clock;
        this.packSizes = packSizes;
    }

    /// Waits briefly for product-service, so that stock is usually reserved before the response is
    /// sent.
    @Operation(
            summary = "Create a sale",
            description =
                    """
                    Schedules a release (flash sale), allocation or ballot, and reserves its stock.
                    Any `missing` units are reserved as they arrive. A sale cannot offer goods.

                    - `tiers` open in sequence. Each targets a grade or group, and the last is open
                      to all customers. A tier whose group does not exist admits no one. A tier can
                      sell `quantity` units before the next opens.
                    - `paymentWindow` applies to waitlist and allocation request orders. It is an
                      ISO 8601 duration of up to `P30D`; the shop default is `PT24H`. A window of an
                      hour or more that would end between 22:00 and 9:00 ends at 9:00.
                    - `story` has the same format as in `PUT /api/sales/{id}/story`.
                    - `paymentMethods` restricts the shop's payment methods, unless that would leave a
                      customer with none.
                    - `safeguards` protect against bots. `lotteryWindow` ranges from `PT1S` (the
                      default) to `PT10M`. `confirmedBefore` admits accounts whose email address was
                      confirmed or imported before that time. `boughtBefore: true` admits customers
                      who paid for an order before the sale was created, unless that money was
                      returned in full. If both are set, either is sufficient. `reviewed: true` puts
                      related orders on a `REVIEW` hold.

                    **Multiple wines.** Any sale accepts 1 to 12 `items` instead of `productId`,
                    `quantity` and `price`. They share its name, schedule, tiers, safeguards and
                    payment methods. An item's `tiers` has one element per sale tier, and omitted
                    limits default to the sale's. `minimumBottles` (up to 999) is the minimum order
                    size. A wine with insufficient stock does not block the others, and joins when
                    its stock arrives.

                    **Ballots** require `ballot`, and do not support tiers, waitlists, entry
                    queues, pausing or allocation requests. The schedule must satisfy `startsAt` <
                    `entriesUntil` ≤ `listClosesAt` < `drawAt` < `endsAt`, with entries open for at
                    most eight weeks. By default, the list closes at `entriesUntil`, a customer can
                    win every wine, and the randomness beacon is used if configured. The beacon
                    proves fairness only to entrants who see the list before `drawAt`, so allow at
                    least an hour after `listClosesAt`. `usesBeacon` fails with 400 if the server
                    cannot verify a known beacon round.

                    **Allocations** (`kind: "ALLOCATION"`) let listed customers order their shares
                    until `endsAt`. Offers are sent once a wine's stock is fully reserved, and again
                    for each further wine. Each customer gets one offer and one reminder. Offers
                    include `message` (up to 2,000 characters). `leftover.to` is `SALE` (the
                    default), `RELEASE` or `STAFF`.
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
        var plans = NewSale.requireValid(kind, requireWines(body.plans(beacon)), clock.instant());
        if (kind != SaleKind.ALLOCATION && body.leftover() != null) {
            throw ProblemException.invalid("leftover", "is for the kind ALLOCATION");
        }
        var leftover = Objects.requireNonNullElse(body.leftover(), Leftover.FOR_SALE);
        var story = body.story() == null ? null : body.story().story(pictures, "story.");
        var response =
                idempotency.once(
                        caller,
                        request,
                        body,
                        () -> created(schedule(kind, plans, leftover, story)));
        // A retry also waits, because its stored response was created before the wait.
        var location = Objects.requireNonNull(response.getHeaders().getLocation()).getPath();
        var offer =
                runHandler.awaitUnits(
                        new SaleId(UUID.fromString(location.substring(LOCATION.length()))));
        // Clients expect a new release to be SCHEDULED, and a new allocation to have its price.
        return kind == SaleKind.RELEASE && offer.items().stream().allMatch(it -> it.missing() == 0)
                ? response
                : created(offer);
    }

    /// A sale's order may have a single line, and goods are sold only with wine.
    private List<SalePlan> requireWines(List<SalePlan> plans) {
        if (plans.stream().anyMatch(it -> packSizes.isGoods(it.productId()))) {
            throw ProblemException.invalid("productId", "must be a wine: sales cannot offer goods");
        }
        return plans;
    }

    private Offer schedule(
            SaleKind kind, List<SalePlan> plans, Leftover leftover, @Nullable SaleStory story) {
        var offer =
                saleChanges.schedule(
                        kind, plans, it -> saleFinder.requireValid(leftover, it, "leftover."));
        if (story != null) {
            stories.store(offer.id(), story);
        }
        return offer;
    }

    private ResponseEntity<SaleView> created(Offer sale) {
        return ResponseEntity.created(URI.create(LOCATION + sale.id())).body(views.of(sale));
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
                        offer ->
                                NewSale.requireValid(
                                        offer.first().kind(),
                                        requireWines(body.applyTo(offer, productId, beacon)),
                                        clock.instant()),
                        plan ->
                                saleFinder.requireValid(
                                        saleFinder.item(id, null).leftover(), plan, "leftover."),
                        caller.name()));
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
        views.saleOrThrow(id, runHandler.delete(new SaleId(id), caller.name()));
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
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/open")
    SaleView open(@PathVariable UUID id) {
        return view(id, runHandler.open(new SaleId(id)));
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

    private SaleView view(UUID id, Optional<Outcome> result) {
        views.saleOrThrow(id, result);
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
