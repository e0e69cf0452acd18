package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.web.ActionView;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.core.shares.ShareRules;
import com.winemall.order.sales.story.StoryRepository;
import com.winemall.order.sales.web.RequestActions;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.clients.api.order.SaleStory;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/allocations")
class AllocationController {

    private final AllocationRepository allocations;
    private final SaleRepository sales;
    private final StoryRepository stories;
    private final SaleFinder saleFinder;
    private final RunSaleHandler runHandler;
    private final SaleProblemMapper problemMapper;
    private final Clock clock;
    private final ShareActionAssembler actions;

    AllocationController(
            AllocationRepository allocations,
            SaleRepository sales,
            StoryRepository stories,
            SaleFinder saleFinder,
            RunSaleHandler runHandler,
            SaleProblemMapper problemMapper,
            Clock clock,
            ShareActionAssembler actions) {
        this.allocations = allocations;
        this.sales = sales;
        this.stories = stories;
        this.saleFinder = saleFinder;
        this.runHandler = runHandler;
        this.problemMapper = problemMapper;
        this.clock = clock;
        this.actions = actions;
    }

    @Operation(
            summary = "List your allocations",
            description =
                    """
                    Returns the allocations offered to the caller, newest first, including ended
                    ones. `items` lists the wines offered so far. Order a share with `POST
                    /api/sales/{id}/entries`.
                    """)
    @RolesAllowed("CUSTOMER")
    @GetMapping("/me")
    List<OwnAllocation> listMine(Caller caller) {
        return allocations.offeredTo(caller.id()).stream()
                .flatMap(id -> toOwnAllocation(sales.findOffer(id).orElseThrow(), caller))
                .toList();
    }

    private Stream<OwnAllocation> toOwnAllocation(Offer offer, Caller caller) {
        var balances = sales.balancesOf(offer, caller.id());
        var rules = actions.rulesOf(offer, caller.id(), balances);
        var items =
                offer.items().stream()
                        .filter(it -> it.offers().sentAt() != null)
                        .flatMap(it -> ownItem(it, balances.apply(it), rules, caller))
                        .toList();
        if (items.isEmpty()) {
            return Stream.empty();
        }
        var first = items.getFirst();
        var plan = offer.first().plan();
        return Stream.of(
                new OwnAllocation(
                        offer.id(),
                        plan.name(),
                        first.productId(),
                        first.price(),
                        plan.endsAt(),
                        Collections.min(items.stream().map(OwnItem::status).toList()),
                        plan.message(),
                        stories.find(offer.id()).orElse(null),
                        offer.cancellationMessage(),
                        first.share(),
                        plan.minimumBottles() == 0 ? null : plan.minimumBottles(),
                        items,
                        new ShareActions(
                                actions.order(offer.first(), rules, caller),
                                actions.decline(offer.first(), rules),
                                first.actions().requestMore(),
                                first.actions().withdrawRequest())));
    }

    private Stream<OwnItem> ownItem(
            Sale item, AllocationBalances balances, ShareRules rules, Caller caller) {
        if (balances.shareOf(caller.id()) == null) {
            return Stream.empty();
        }
        return Stream.of(
                new OwnItem(
                        item.plan().productId(),
                        Objects.requireNonNull(item.plan().price()),
                        stage(item),
                        item.cancellationMessage(),
                        ShareView.of(caller.id(), balances),
                        actions.request(item, rules, caller)));
    }

    private Stage stage(Sale allocation) {
        if (allocation.offersShares(clock.instant())) {
            return Stage.OPEN;
        }
        return allocation.cancellation() == null
                        && allocation.status().compareTo(SaleStatus.SETTLED) <= 0
                ? Stage.GRANTING
                : Stage.CLOSED;
    }

    @Operation(
            summary = "List allocations",
            description = "Returns all allocations. `GET /api/sales` does not include them.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<AllocationView> list(@Valid Paging paging) {
        return PageOf.of(
                        sales.offersOf(
                                sales.page(
                                        SaleKind.ALLOCATION,
                                        false,
                                        paging.after(),
                                        paging.offset(),
                                        paging.size())),
                        paging,
                        () -> sales.count(SaleKind.ALLOCATION, false))
                .map(allocation -> AllocationView.of(allocation, _ -> null));
    }

    /// @param id the allocation ID
    @Operation(
            summary = "Retrieve an allocation",
            description =
                    """
                    `items` lists each wine. The allocation is `OPEN` if any of its wines is.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/{id}")
    AllocationView find(@PathVariable UUID id) {
        return view(saleFinder.allocation(id));
    }

    /// @param id the allocation ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Set an allocation's leftover destination",
            description =
                    """
                    Sends unclaimed units to general sale, to staff, or to the same wine in a target
                    release. Fails with `WRONG_STATUS` once the units have been transferred.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @PutMapping("/{id}/leftover")
    AllocationView choose(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody Leftover body) {
        var allocation = SaleFinder.itemOf(saleFinder.allocation(id), productId);
        var leftover = saleFinder.requireValid(body, allocation.plan(), "");
        problemMapper.saleOrThrow(id, runHandler.choose(allocation.id(), leftover));
        return find(id);
    }

    private AllocationView view(Offer allocation) {
        return AllocationView.of(
                allocation, item -> sales.recordsOf(item).balances(), actions::grant);
    }

    /// An allocation offered to the current customer. Top-level wine fields describe the first
    /// item.
    ///
    /// @param saleId the sale ID
    /// @param name the allocation name
    /// @param productId the product ID
    /// @param price the unit price, in minor units of the shop's currency
    /// @param endsAt when the sale ends
    /// @param status the allocation status. `GRANTING` means that ordering has ended but allocation
    ///   requests may still be granted
    /// @param message the merchant's offer message
    /// @param story the sale's promotional text and image
    /// @param cancellationMessage the merchant's cancellation message; present only after
    ///   cancellation
    /// @param share the customer's share
    /// @param minimumBottles the minimum order size in bottles, if any
    /// @param items the wines offered to the customer
    /// @param actions what the caller can do now
    record OwnAllocation(
            SaleId saleId,
            String name,
            ProductId productId,
            long price,
            Instant endsAt,
            Stage status,
            @Nullable String message,
            @Nullable SaleStory story,
            @Nullable String cancellationMessage,
            @JsonUnwrapped ShareView share,
            @Nullable Integer minimumBottles,
            @Nullable List<OwnItem> items,
            ShareActions actions) {}

    /// What the caller can do with a share now.
    ///
    /// @param order `POST /api/sales/{id}/entries`. It is allowed if at least one choice of
    ///   quantities would be accepted
    /// @param leave `DELETE /api/sales/{id}/entries/me`, which declines the offer
    /// @param requestMore `PUT /api/sales/{id}/allocation-requests/me`, for the first wine
    /// @param withdrawRequest `DELETE /api/sales/{id}/allocation-requests/me`, for the first wine
    record ShareActions(
            ActionView order,
            ActionView leave,
            ActionView requestMore,
            ActionView withdrawRequest) {}

    /// The customer's share of one wine.
    ///
    /// @param productId the product ID
    /// @param price the unit price, in minor units of the shop's currency
    /// @param status the wine's status. `GRANTING` means that ordering has ended but allocation
    ///   requests may still be granted
    /// @param cancellationMessage the merchant's cancellation message; present only after
    ///   cancellation
    /// @param share the customer's share
    /// @param actions what the caller can do with a request for this wine now
    record OwnItem(
            ProductId productId,
            long price,
            Stage status,
            @Nullable String cancellationMessage,
            @JsonUnwrapped ShareView share,
            RequestActions actions) {}

    enum Stage {
        OPEN,
        /// Allocation requests may still be granted.
        GRANTING,
        CLOSED
    }
}
