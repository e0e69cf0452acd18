package com.winemall.order.orders.limits;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.limits.RaisedLimitRepository.RaisedLimit;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets the merchant allow a customer more unpaid bottles, for a large order.
@Tag(name = "Customer")
@RestController
@RequestMapping("/api/customers/{id}/unpaid-limit")
class UnpaidLimitController {

    private static final Logger log = LoggerFactory.getLogger(UnpaidLimitController.class);

    private final RaisedLimitRepository raisedLimits;
    private final OrderLimitPolicy limits;
    private final UserClient users;
    private final Clock clock;

    UnpaidLimitController(
            RaisedLimitRepository raisedLimits,
            OrderLimitPolicy limits,
            UserClient users,
            Clock clock) {
        this.raisedLimits = raisedLimits;
        this.limits = limits;
        this.users = users;
        this.clock = clock;
    }

    /// @param id the customer ID
    @Operation(
            summary = "Retrieve a customer's unpaid bottle limit",
            description =
                    """
                    The limit applies across all unpaid orders and backorders; 0 means no limit.
                    Well-stocked wine, and orders placed or granted by staff, can exceed it.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    UnpaidLimit find(@PathVariable UUID id) {
        return new UnpaidLimit(
                limits.unpaidBottlesMax(), raisedLimits.of(new CustomerId(id)).orElse(null));
    }

    /// @param id the customer ID
    @Operation(
            summary = "Raise a customer's unpaid bottle limit",
            description = "The new limit must exceed the shop-wide limit.")
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 CUSTOMER_NOT_FOUND")
    @PutMapping
    UnpaidLimit raise(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewUnpaidLimit body) {
        var customer = new CustomerId(id);
        if (body.bottlesMax() <= limits.unpaidBottlesMax()) {
            throw ProblemException.invalid(
                    "bottlesMax",
                    "must be more than the shop's limit of " + limits.unpaidBottlesMax());
        }
        if (users.withIds(List.of(customer), request.getHeader(HttpHeaders.AUTHORIZATION))
                .isEmpty()) {
            throw new ProblemException(
                    OrderProblem.CUSTOMER_NOT_FOUND, "There is no customer " + customer);
        }
        raisedLimits.set(
                customer, new RaisedLimit(body.bottlesMax(), caller.name(), clock.instant()));
        log.atInfo()
                .addKeyValue("customerId", id)
                .addKeyValue("callerId", caller.id())
                .addKeyValue("bottlesMax", body.bottlesMax())
                .log("limit of unpaid bottles raised");
        return find(id);
    }

    /// @param id the customer ID
    @Operation(
            summary = "Reset a customer's unpaid bottle limit",
            description =
                    """
                    Removes the customer-specific limit, so that the shop-wide limit applies.
                    """)
    @RolesAllowed("ADMIN")
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void reset(Caller caller, @PathVariable UUID id) {
        raisedLimits.remove(List.of(new CustomerId(id)));
        log.atInfo()
                .addKeyValue("customerId", id)
                .addKeyValue("callerId", caller.id())
                .log("limit of unpaid bottles reset");
    }

    /// The limits on a customer's unpaid bottles.
    ///
    /// @param shopBottlesMax the shop-wide limit in bottles; 0 for no limit
    /// @param raised the customer-specific limit, if any
    record UnpaidLimit(int shopBottlesMax, @Nullable RaisedLimit raised) {}

    /// A request to raise a customer's limit on unpaid bottles.
    ///
    /// @param bottlesMax the new limit in bottles, which must exceed the shop-wide limit
    record NewUnpaidLimit(@Min(1) @Max(100_000) int bottlesMax) {}
}
