package com.winemall.order.sales.entry;

import com.winemall.order.orders.web.NoStaffDecision;
import com.winemall.order.sales.web.CustomerActionHandler.OwnAllocationRequest;
import com.winemall.order.sales.web.NewAllocationRequest;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets customers request more units of a sale.
@RestController
@RequestMapping("/api/sales/{id}/allocation-requests")
class AllocationRequestController {

    private final SaleFinder saleFinder;
    private final ActionsByKind actions;
    private final SaleGate gate;

    AllocationRequestController(SaleFinder saleFinder, ActionsByKind actions, SaleGate gate) {
        this.saleFinder = saleFinder;
        this.actions = actions;
        this.gate = gate;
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
        gate.requireForRequest(caller);
        var sale = SaleFinder.itemOf(saleFinder.offer(id), productId);
        actions.of(sale).request(sale, caller, body.quantity());
        return actions.of(sale).requestOf(sale, caller);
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
}
