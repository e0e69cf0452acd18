package com.winemall.order.sales.release;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.release.GrantRequestHandler.Outcome;
import com.winemall.order.sales.web.ActionGuard;
import com.winemall.order.sales.web.GrantActions;
import com.winemall.order.sales.web.NewAllocationRequest;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff list the allocation requests of a release, and grant those that the release did not
/// grant automatically.
@Tag(name = "AllocationRequest")
@RestController
@RequestMapping("/api/sales/{id}/allocation-requests")
class GrantRequestController {

    private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(5);

    private final AllocationRequestRepository requests;
    private final GrantRequestHandler grantHandler;
    private final OrderWatcherRegistry watchers;
    private final SaleFinder saleFinder;
    private final IdGenerator ids;
    private final SaleGate gate;

    GrantRequestController(
            AllocationRequestRepository requests,
            GrantRequestHandler grantHandler,
            OrderWatcherRegistry watchers,
            SaleFinder saleFinder,
            IdGenerator ids,
            SaleGate gate) {
        this.requests = requests;
        this.grantHandler = grantHandler;
        this.watchers = watchers;
        this.saleFinder = saleFinder;
        this.ids = ids;
        this.gate = gate;
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "List allocation requests",
            description =
                    """
                    Returns the requests for one wine in a sale, starting with the oldest open
                    request.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping
    PageOf<AllocationRequestView> list(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid Paging paging) {
        var release = itemOfRelease(id, productId);
        var page = requests.page(release.id(), paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> requests.count(release.id()))
                .map(it -> view(release, it));
    }

    /// Waits a few seconds for the saga, so that the response shows whether stock was still
    /// available.
    ///
    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    /// @param allocationRequestId the allocation request ID
    @Operation(
            summary = "Grant an allocation request",
            description =
                    """
                    Places an order at the sale price, payable within `paymentWindow`.
                    `ALLOCATION_REQUEST_GRANTED` includes the existing `orderId`. Fails with `SALE_NOT_CLOSED`
                    until the sale has returned its units to stock.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "404 ALLOCATION_REQUEST_NOT_FOUND",
        "409 CUSTOMER_OWES_PAYMENTS",
        "409 SALE_NOT_CLOSED",
        "409 NOT_ENOUGH_STOCK",
        "409 SHOP_ON_HOLIDAY",
        "409 ALLOCATION_REQUEST_GRANTED",
        "409 WRONG_STATUS",
        "503 SELLING_STOPPED"
    })
    @PostMapping("/{allocationRequestId}/grant")
    AllocationRequestView grant(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @PathVariable UUID allocationRequestId,
            @Valid @RequestBody NewAllocationRequest body) {
        gate.requireSelling();
        var release = itemOfRelease(id, productId);
        var orderId = new OrderId(ids.next());
        try (var watch = watchers.watch(orderId)) {
            var granted =
                    grantedOrThrow(
                            grantHandler.handle(
                                    release, allocationRequestId, body.quantity(), orderId));
            if (watch.await(DECISION_TIMEOUT, granted.order()).status().isEnded()) {
                throw notEnoughStock();
            }
            return view(release, granted.request());
        }
    }

    private AllocationRequestView view(Sale release, AllocationRequest request) {
        var grant =
                ActionGuard.decide(() -> {
                    gate.requireSelling();
                    GrantRequestHandler.check(release, request, 1)
                            .ifPresent(GrantRequestController::grantedOrThrow);
                });
        return AllocationRequestView.of(request, new GrantActions(grant));
    }

    private static Outcome.Granted grantedOrThrow(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Granted granted -> granted;
            case Outcome.NoStock _ -> throw notEnoughStock();
            case Outcome.NotFound _ ->
                    throw new ProblemException(
                            SaleProblem.ALLOCATION_REQUEST_NOT_FOUND,
                            "The customer may have withdrawn the request or deleted the account");
            case Outcome.AlreadyGranted(var before) ->
                    throw new ProblemException(
                            SaleProblem.ALLOCATION_REQUEST_GRANTED,
                            "The request has the order " + before,
                            Map.of("orderId", before));
            case Outcome.TooMany(var requested) ->
                    throw ProblemException.invalid("quantity", "must be at most " + requested);
            case Outcome.NotClosed _ ->
                    throw new ProblemException(
                            SaleProblem.SALE_NOT_CLOSED,
                            "Requests are granted from what the sale has left");
            case Outcome.SaleCancelled _ ->
                    throw new ProblemException(SaleProblem.WRONG_STATUS, "The sale was cancelled");
            case Outcome.Paused _ ->
                    throw new ProblemException(
                            SaleProblem.CUSTOMER_OWES_PAYMENTS,
                            "Too many orders of the customer have just ended unpaid. Try again later");
        };
    }

    private static ProblemException notEnoughStock() {
        return new ProblemException(
                SaleProblem.NOT_ENOUGH_STOCK, "The units are sold, or kept for the backorders");
    }

    private Sale itemOfRelease(UUID id, @Nullable UUID productId) {
        return saleFinder.item(saleFinder.release(id).id().value(), productId);
    }

    /// An allocation request: a customer's request for additional units.
    ///
    /// @param id the allocation request ID
    /// @param saleId the sale ID
    /// @param customerId the customer ID
    /// @param quantity the number of units requested
    /// @param requestedAt when the request was made
    /// @param granted the number of units granted, if any
    /// @param orderId the ID of the order placed for the request, if any
    /// @param actions what staff can do now. The stock is checked only by the request
    record AllocationRequestView(
            UUID id,
            SaleId saleId,
            CustomerId customerId,
            int quantity,
            Instant requestedAt,
            @Nullable Integer granted,
            @Nullable OrderId orderId,
            GrantActions actions) {

        static AllocationRequestView of(AllocationRequest it, GrantActions actions) {
            return new AllocationRequestView(
                    it.id(),
                    it.saleId(),
                    it.customerId(),
                    it.quantity(),
                    it.requestedAt(),
                    it.granted(),
                    it.orderId(),
                    actions);
        }
    }
}
