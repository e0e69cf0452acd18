package com.winemall.order.sales.allocation;

import com.winemall.order.sales.allocation.AllocationRepository.LoggedAction;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Shows staff what has happened in an allocation.
@RestController
@RequestMapping("/api/sales/{id}/allocations")
@Tag(name = "List")
class AllocationLogController {

    private final AllocationRepository allocations;
    private final SaleFinder saleFinder;

    AllocationLogController(AllocationRepository allocations, SaleFinder saleFinder) {
        this.allocations = allocations;
        this.saleFinder = saleFinder;
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "List an allocation's activity",
            description = "Returns the log for one wine in the allocation, newest first.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/log")
    PageOf<LoggedAction> log(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid Paging paging) {
        paging.rejectAfter();
        var allocation = SaleFinder.itemOf(saleFinder.allocation(id), productId);
        return PageOf.of(
                allocations.log(allocation.id(), paging.offset(), paging.size()),
                paging,
                () -> allocations.countLog(allocation.id()));
    }
}
