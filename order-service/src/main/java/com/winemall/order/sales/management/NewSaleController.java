package com.winemall.order.sales.management;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.web.SaleView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff create a sale of any kind.
@Tag(name = "Sale")
@RestController
@RequestMapping("/api/sales")
class NewSaleController {

    private static final String LOCATION = "/api/sales/";

    private final ScheduleSaleHandler scheduleHandler;
    private final RunSaleHandler runHandler;
    private final SaleViewAssembler views;
    private final IdempotencyService idempotency;

    NewSaleController(
            ScheduleSaleHandler scheduleHandler,
            RunSaleHandler runHandler,
            SaleViewAssembler views,
            IdempotencyService idempotency) {
        this.scheduleHandler = scheduleHandler;
        this.runHandler = runHandler;
        this.views = views;
        this.idempotency = idempotency;
    }

    /// Waits briefly for product-service, so that stock is usually reserved before the response is
    /// sent.
    @Operation(
            summary = "Create a sale",
            description =
                    """
                    Schedules a release (flash sale), allocation or ballot, and reserves its stock.
                    Any `missing` units are reserved as they arrive. A sale cannot offer goods. A
                    release or ballot cannot open, open a tier or stop taking entries during the
                    shop's holiday (`SALE_DURING_HOLIDAY`, with `from` and `until`).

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
    @ProblemCodes("409 SALE_DURING_HOLIDAY")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = SaleView.class)))
    ResponseEntity<?> create(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewSale body) {
        var sale = scheduleHandler.check(body);
        var response =
                idempotency.once(
                        caller, request, body, () -> created(scheduleHandler.handle(sale)));
        // A retry also waits, because its stored response was created before the wait.
        var location = Objects.requireNonNull(response.getHeaders().getLocation()).getPath();
        var offer =
                runHandler.awaitUnits(
                        new SaleId(UUID.fromString(location.substring(LOCATION.length()))));
        // Clients expect a new release to be SCHEDULED, and a new allocation to have its price.
        return sale.kind() == SaleKind.RELEASE
                        && offer.items().stream().allMatch(it -> it.missing() == 0)
                ? response
                : created(offer);
    }

    private ResponseEntity<SaleView> created(Offer sale) {
        return ResponseEntity.created(URI.create(LOCATION + sale.id())).body(views.of(sale));
    }
}
