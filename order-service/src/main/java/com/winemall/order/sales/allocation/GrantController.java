package com.winemall.order.sales.allocation;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.allocation.ShareView.ShareOrder;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleGate;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff grant bottles of an allocation. The user is looked up before the transaction.
@RestController
@RequestMapping("/api/sales/{id}/allocations")
@Tag(name = "List")
class GrantController {

    private final SaleFinder saleFinder;
    private final SaleChangeService saleChanges;
    private final SaleProblemMapper problemMapper;
    private final GranteeFinder grantees;
    private final IdempotencyService idempotency;
    private final SaleGate gate;

    GrantController(
            SaleFinder saleFinder,
            SaleChangeService saleChanges,
            SaleProblemMapper problemMapper,
            GranteeFinder grantees,
            IdempotencyService idempotency,
            SaleGate gate) {
        this.saleFinder = saleFinder;
        this.saleChanges = saleChanges;
        this.problemMapper = problemMapper;
        this.grantees = grantees;
        this.idempotency = idempotency;
        this.gate = gate;
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Grant allocation units to a customer",
            description =
                    """
                    Places an order from the units not assigned to any share or order. Fails with
                    `ADULT_CHECK_REQUIRED` if the customer has not passed age verification.
                    Send `grantedBefore` so that two staff members, or two tabs, cannot both make
                    the same grant.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 ADULT_CHECK_REQUIRED",
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 GRANTED_MEANWHILE",
        "409 OVER_ALLOCATED",
        "409 SHOP_ON_HOLIDAY",
        "409 WRONG_STATUS",
        "503 SELLING_STOPPED"
    })
    @PostMapping("/grants")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = ShareOrder.class)))
    ResponseEntity<?> grantManually(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewGrant body) {
        gate.requireSelling();
        var customer = grantees.find(body.email(), request.getHeader(HttpHeaders.AUTHORIZATION));
        return idempotency.once(
                caller,
                request,
                productId == null ? body : List.of(productId, body),
                () -> {
                    var draw = place(id, productId, customer, body, caller);
                    return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                            .body(ShareOrder.of(draw));
                });
    }

    private AllocationOrder place(
            UUID id, @Nullable UUID productId, CustomerId customer, NewGrant grant, Caller staff) {
        int grantedBefore = Objects.requireNonNullElse(grant.grantedBefore(), Integer.MAX_VALUE);
        return saleChanges
                .change(
                        SaleFinder.itemOf(saleFinder.allocation(id), productId).id(),
                        it ->
                                problemMapper.orderOrThrow(
                                        it.current(),
                                        it.list()
                                                .grantOnce(
                                                        customer,
                                                        grant.quantity(),
                                                        grantedBefore,
                                                        staff.name())))
                .orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// A request to grant allocation units to a customer.
    ///
    /// @param email the customer's email address
    /// @param quantity the number of units to grant
    /// @param grantedBefore the customer's `grantedManually` in the list that the caller has read,
    ///   or 0 if the customer is not on it. The request fails with `GRANTED_MEANWHILE` if it is
    ///   higher now
    record NewGrant(
            @NotBlank @Size(max = 254) String email,
            @NotNull @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer quantity,
            @Nullable @Min(0) Integer grantedBefore)
            implements StrictBody {}
}
