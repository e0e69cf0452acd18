package com.winemall.order.sales.web;

import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.RunSaleHandler.Outcome;
import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.core.Beacon;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.SaleKind;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import io.swagger.v3.oas.annotations.tags.Tag;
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
    private final Beacon beacon;
    private final Clock clock;

    SaleController(
            Sales sales,
            KnownSales known,
            SaleViews views,
            SaleChanges changes,
            RunSaleHandler running,
            Idempotency idempotency,
            Beacon beacon,
            Clock clock) {
        this.sales = sales;
        this.known = known;
        this.views = views;
        this.changes = changes;
        this.running = running;
        this.idempotency = idempotency;
        this.beacon = beacon;
        this.clock = clock;
    }

    /// Waits a moment for product-service, so that the units are usually set aside when the
    /// response is sent.
    @Operation(summary = "Plan a release, an allocation or a ballot")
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
        var answer =
                idempotency.once(
                        caller,
                        request,
                        body,
                        () ->
                                created(
                                        changes.schedule(
                                                kind,
                                                plans,
                                                it ->
                                                        known.requireValid(
                                                                leftover, it, "leftover."))));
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

    private ResponseEntity<SaleView> created(Offer sale) {
        return ResponseEntity.created(URI.create(LOCATION + sale.id())).body(views.of(sale));
    }

    @Operation(summary = "List the releases")
    @SecurityRequirements
    @GetMapping
    PageOf<SaleView> list(@Valid Paging paging) {
        var content =
                views.ofOffers(
                        sales.offersOf(
                                sales.page(
                                        SaleKind.RELEASE,
                                        paging.after(),
                                        paging.offset(),
                                        paging.size())));
        return PageOf.of(content, paging, () -> sales.count(SaleKind.RELEASE));
    }

    @Operation(summary = "Get a sale event")
    @SecurityRequirements
    @GetMapping("/{id}")
    SaleView one(@PathVariable UUID id) {
        return views.of(known.offer(id));
    }

    @Operation(summary = "Change a sale event")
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

    @Operation(summary = "Write off broken bottles of a sale event")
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

    @Operation(summary = "Delete a sale event that no customer took part in")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable UUID id) {
        views.done(id, running.delete(new SaleId(id), caller.name()));
    }

    /// Waits a few seconds for product-service's answer.
    @Operation(summary = "Open a sale event now")
    @PostMapping("/{id}/open")
    SaleView open(@PathVariable UUID id) {
        return view(id, running.open(new SaleId(id)));
    }

    @Operation(summary = "Close a sale event")
    @PostMapping("/{id}/close")
    SaleView close(@PathVariable UUID id) {
        return view(id, running.close(new SaleId(id)));
    }

    @Operation(summary = "Pause a release")
    @PostMapping("/{id}/pause")
    SaleView pause(@PathVariable UUID id) {
        return view(id, running.pause(new SaleId(id)));
    }

    @Operation(summary = "Resume a release")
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
