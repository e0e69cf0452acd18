package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.ProductId;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/allocations")
class AllocationController {

    private final Allocations allocations;
    private final AllocationRequests requests;
    private final Clock clock;

    AllocationController(Allocations allocations, AllocationRequests requests, Clock clock) {
        this.allocations = allocations;
        this.requests = requests;
        this.clock = clock;
    }

    /// What the customer was offered, newest first, also after the end.
    @Operation(summary = "List the customer's shares of allocations")
    @GetMapping("/me")
    List<OwnAllocation> mine(Caller caller) {
        return allocations.offeredTo(caller.id()).stream()
                .flatMap(allocation -> own(allocation, caller.id()))
                .toList();
    }

    private Stream<OwnAllocation> own(Allocation allocation, CustomerId customer) {
        var holdings = allocations.holdings(allocation.id(), customer);
        var plan = allocation.plan();
        return holdings.shares().stream()
                .map(share ->
                        new OwnAllocation(
                                allocation.id(),
                                plan.name(),
                                plan.productId(),
                                Objects.requireNonNull(plan.price()),
                                plan.endsAt(),
                                stage(allocation),
                                ShareView.of(share, holdings)));
    }

    private Stage stage(Allocation allocation) {
        if (allocation.isOpen(clock.instant())) {
            return Stage.OPEN;
        }
        return allocation.status().compareTo(AllocationStatus.GRANTING) <= 0
                ? Stage.GRANTING
                : Stage.CLOSED;
    }

    @Operation(summary = "List all allocations")
    @GetMapping
    PageOf<AllocationView> list(@Valid Paging paging) {
        return PageOf.of(allocations.page(paging), paging, allocations::count)
                .map(allocation -> AllocationView.of(allocation, null));
    }

    @Operation(summary = "Get an allocation")
    @GetMapping("/{id}")
    AllocationView one(@PathVariable UUID id) {
        return view(requests.get(id));
    }

    @Operation(summary = "Choose where the rest of an allocation goes")
    @PutMapping("/{id}/leftover")
    AllocationView choose(@PathVariable UUID id, @Valid @RequestBody Leftover body) {
        return view(requests.choose(id, body));
    }

    private AllocationView view(Allocation allocation) {
        return AllocationView.of(allocation, allocations.holdings(allocation.id(), null));
    }

    /// @param price of one unit in minor units
    record OwnAllocation(
            EventId eventId,
            String name,
            ProductId productId,
            long price,
            Instant endsAt,
            Stage status,
            @JsonUnwrapped ShareView share) {}

    enum Stage {
        OPEN,
        /// Wishes may still be granted.
        GRANTING,
        CLOSED
    }
}
