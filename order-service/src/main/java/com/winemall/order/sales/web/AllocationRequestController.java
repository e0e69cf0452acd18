package com.winemall.order.sales.web;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.sales.AllocationRequestRepository;
import com.winemall.order.sales.GrantRequestHandler;
import com.winemall.order.sales.GrantRequestHandler.Outcome;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.web.CustomerActionHandler.OwnAllocationRequest;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.HolidayCache;
import com.winemall.order.shop.ShopOpenGate;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets customers request more units of a sale. Staff can list the requests of a release, and grant
/// those that the release did not grant automatically.
@RestController
@RequestMapping("/api/sales/{id}/allocation-requests")
class AllocationRequestController {

    private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(5);

    private final AllocationRequestRepository requests;
    private final GrantRequestHandler grantHandler;
    private final OrderWatcherRegistry watchers;
    private final SaleFinder saleFinder;
    private final ActionsByKind actions;
    private final HolidayCache holidays;
    private final DataLossGate dataLossGate;
    private final ShopOpenGate shopOpenGate;
    private final IdGenerator ids;

    AllocationRequestController(
            AllocationRequestRepository requests,
            GrantRequestHandler grantHandler,
            OrderWatcherRegistry watchers,
            SaleFinder saleFinder,
            ActionsByKind actions,
            HolidayCache holidays,
            DataLossGate dataLossGate,
            ShopOpenGate shopOpenGate,
            IdGenerator ids) {
        this.requests = requests;
        this.grantHandler = grantHandler;
        this.watchers = watchers;
        this.saleFinder = saleFinder;
        this.actions = actions;
        this.holidays = holidays;
        this.dataLossGate = dataLossGate;
        this.shopOpenGate = shopOpenGate;
        this.ids = ids;
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Retrieve your allocation request",
            description =
                    """
                    `quantity` is the number of units requested beyond `perCustomer` or the caller's
                    share.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/me")
    OwnAllocationRequest findMine(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId) {
        var sale = SaleFinder.itemOf(saleFinder.offer(id), productId);
        return actions.of(sale).requestOf(sale, caller);
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Create or update your allocation request",
            description =
                    """
                    Requests additional units. In a release, the caller must have an order in the
                    sale, or the request fails with `ENTRY_NOT_FOUND`. In an allocation, any listed
                    customer can make a request until it ends. A granted request cannot be changed.

                    When a sale ends, leftover units go to requests before general sale. They are
                    distributed round-robin, oldest request first, with one order per request. While
                    requests are open, the sale also waits for units from unpaid orders. Staff grant
                    later requests manually.
                    """)
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "403 EMAIL_NOT_CONFIRMED",
        "403 INELIGIBLE",
        "404 ENTRY_NOT_FOUND",
        "404 SALE_NOT_FOUND",
        "409 SALE_CLOSED",
        "409 SALE_NOT_OPEN",
        "409 SHOP_ON_HOLIDAY",
        "409 SHOP_NOT_OPEN",
        "409 ALLOCATION_REQUEST_GRANTED",
        "409 WRONG_STATUS"
    })
    @PutMapping("/me")
    OwnAllocationRequest save(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewAllocationRequest body) {
        shopOpenGate.requireOpenFor(caller);
        holidays.requireOpen();
        var sale = SaleFinder.itemOf(saleFinder.offer(id), productId);
        actions.of(sale).request(sale, caller, body.quantity());
        return OwnAllocationRequest.pending(body.quantity());
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Withdraw your allocation request",
            description = "A granted request cannot be withdrawn.")
    @RolesAllowed("CUSTOMER")
    @NoStaffDecision
    @ProblemCodes({
        "403 INELIGIBLE",
        "404 SALE_NOT_FOUND",
        "409 SALE_CLOSED",
        "409 SALE_NOT_OPEN",
        "409 ALLOCATION_REQUEST_GRANTED",
        "409 WRONG_STATUS"
    })
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void withdraw(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId) {
        var sale = SaleFinder.itemOf(saleFinder.offer(id), productId);
        actions.of(sale).cancelRequest(sale, caller);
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
        var sale = itemOfRelease(id, productId).id();
        var page = requests.page(sale, paging.after(), paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> requests.count(sale)).map(AllocationRequestView::of);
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
        holidays.requireOpen();
        dataLossGate.requireNoDataLoss();
        var orderId = new OrderId(ids.next());
        try (var watch = watchers.watch(orderId)) {
            return switch (grantHandler.handle(
                    itemOfRelease(id, productId), allocationRequestId, body.quantity(), orderId)) {
                case Outcome.Granted(var request, var order) -> {
                    if (watch.await(DECISION_TIMEOUT, order).status().isEnded()) {
                        throw notEnoughStock();
                    }
                    yield AllocationRequestView.of(request);
                }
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
                        throw new ProblemException(
                                SaleProblem.WRONG_STATUS, "The sale was cancelled");
                case Outcome.Paused _ ->
                        throw new ProblemException(
                                SaleProblem.CUSTOMER_OWES_PAYMENTS,
                                "Too many orders of the customer have just ended unpaid. Try again later");
            };
        }
    }

    private static ProblemException notEnoughStock() {
        return new ProblemException(
                SaleProblem.NOT_ENOUGH_STOCK, "The units are sold, or kept for the backorders");
    }

    private Sale itemOfRelease(UUID id, @Nullable UUID productId) {
        return saleFinder.item(saleFinder.release(id).id().value(), productId);
    }

    /// The quantity of an allocation request or grant.
    ///
    /// @param quantity the number of units to request or grant
    record NewAllocationRequest(@NotNull @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer quantity)
            implements StrictBody {}

    /// An allocation request: a customer's request for additional units.
    ///
    /// @param id the allocation request ID
    /// @param saleId the sale ID
    /// @param customerId the customer ID
    /// @param quantity the number of units requested
    /// @param requestedAt when the request was made
    /// @param granted the number of units granted, if any
    /// @param orderId the ID of the order placed for the request, if any
    record AllocationRequestView(
            UUID id,
            SaleId saleId,
            CustomerId customerId,
            int quantity,
            Instant requestedAt,
            @Nullable Integer granted,
            @Nullable OrderId orderId) {

        static AllocationRequestView of(AllocationRequest it) {
            return new AllocationRequestView(
                    it.id(),
                    it.saleId(),
                    it.customerId(),
                    it.quantity(),
                    it.requestedAt(),
                    it.granted(),
                    it.orderId());
        }
    }
}
