package com.winemall.order.orders.payments;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.rules.ExtensionRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.LongHoldPolicy;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.orders.web.RefusalMapper;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PaymentExtensionController {

    private final OrderChangeService orderChanges;
    private final OrderRepository orders;
    private final LongHoldPolicy longHolds;
    private final OrderViewAssembler views;

    PaymentExtensionController(
            OrderChangeService orderChanges,
            OrderRepository orders,
            LongHoldPolicy longHolds,
            OrderViewAssembler views) {
        this.orderChanges = orderChanges;
        this.orders = orders;
        this.longHolds = longHolds;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Request a payment extension",
            description =
                    """
                    Extends `paymentDueAt` on the caller's order by one payment window, even if the
                    new deadline falls at night. Allowed ten times per order, and requires a
                    confirmed email address. Fails with `OTHERS_WAITING` if the wine has backorders or
                    the order belongs to a sale.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 EMAIL_NOT_CONFIRMED",
        "404 ORDER_NOT_FOUND",
        "409 EXTENSION_LIMIT_REACHED",
        "409 OTHERS_WAITING",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/payment-extensions")
    OrderView extend(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        longHolds.requireConfirmedAddress(order, caller);
        boolean hasBackorders = orders.hasBackordersForWinesOf(order);
        var outcome =
                orderChanges.change(
                        order.id(),
                        it -> it.customerId().equals(caller.id()),
                        it -> it.extension().request(hasBackorders));
        return toView(id, outcome, caller);
    }

    /// @param id the order ID
    @Operation(
            summary = "Extend an order's deadline",
            description =
                    """
                    Extends `paymentDueAt` on a `NOTPAYED` order, or `pickup.collectBy` on a `READY`
                    order, even if other customers are waiting for the wine. A deadline can only
                    move later, to at most 90 days ahead. For an unpaid order, fails with
                    `CUSTOMER_NOT_CONFIRMED` if the customer's email address is unconfirmed, or 503
                    if user-service cannot check it.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 CUSTOMER_NOT_CONFIRMED",
        "409 EXTENSION_LIMIT_REACHED",
        "409 OTHERS_WAITING",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/deadline")
    OrderView moveDeadline(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody NewDeadline body) {
        longHolds.requireConfirmedAddress(
                OrderAccess.asCustomerOrStaff(orders, caller, id), caller);
        var until = body.until().truncatedTo(ChronoUnit.SECONDS);
        return toView(
                id,
                orderChanges.change(new OrderId(id), it -> it.extension().extendTo(until)),
                caller);
    }

    private OrderView toView(UUID id, Optional<Outcome> outcome, Caller caller) {
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Extended(var order) -> views.of(caller, order);
            case Outcome.OutOfRange(var earliest, var latest) ->
                    throw ProblemException.invalid(
                            "until", "must be between " + earliest + " and " + latest);
            case Outcome.Refused(var refusal) -> throw RefusalMapper.exceptionOf(refusal);
        };
    }

    /// A request to extend a payment or pick-up deadline.
    ///
    /// @param until the new deadline, at most 90 days ahead
    record NewDeadline(@NotNull Instant until) {}
}
