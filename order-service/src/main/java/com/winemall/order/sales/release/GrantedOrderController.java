package com.winemall.order.sales.release;

import com.winemall.order.sales.release.GrantedOrderRepository.GrantTotals;
import com.winemall.order.sales.release.GrantedOrderRepository.UnpaidGrant;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Shows what has become of the granted allocation requests of a release.
@Tag(name = "AllocationRequest")
@RestController
@RequestMapping("/api/sales/{id}/grants")
class GrantedOrderController {

    private final GrantedOrderRepository orders;
    private final SaleFinder saleFinder;

    GrantedOrderController(GrantedOrderRepository orders, SaleFinder saleFinder) {
        this.orders = orders;
        this.saleFinder = saleFinder;
    }

    /// @param id the sale ID
    @Operation(
            summary = "List your unpaid grants",
            description =
                    "Returns the unpaid orders for the caller's allocation requests in a release.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/me")
    List<UnpaidGrant> listMine(Caller caller, @PathVariable UUID id) {
        return orders.unpaidOf(saleFinder.release(id).id(), caller.id());
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Retrieve a release's grant totals",
            description = "The counters of the release do not include these units.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/totals")
    GrantTotals totals(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID productId) {
        return orders.totalsOf(
                saleFinder.item(saleFinder.release(id).id().value(), productId).id());
    }
}
