package com.winemall.order.orders.extension;

import static com.winemall.order.orders.web.OrderProblem.refused;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.deadlines.ExtensionRules.Outcome;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.LongHolds;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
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

    private final ExtendPaymentHandler extending;
    private final Orders orders;
    private final LongHolds longHolds;

    PaymentExtensionController(ExtendPaymentHandler extending, Orders orders, LongHolds longHolds) {
        this.extending = extending;
        this.orders = orders;
        this.longHolds = longHolds;
    }

    /// Moves the payment deadline by one payment window, up to ten times, while no other order is
    /// backordered for the wine. The customer's e-mail address has to be confirmed.
    @Operation(
            summary = "Ask for more time to pay",
            description =
                    """
                    The customer's order gets a `paymentDueAt` that is one payment window later,
                    even if that is at night. An order can be extended ten times. The answer is
                    `OTHERS_WAIT` while the wine has backorders, and for orders of sale events. It
                    is 503 if product-service has not answered within 5 s; the deadline then moves
                    when its answer arrives.
                    """)
    @RolesAllowed("CUSTOMER")
    @CustomerAction
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 EMAIL_NOT_CONFIRMED",
        "404 ORDER_NOT_FOUND",
        "409 EXTENSION_LIMIT_REACHED",
        "409 OTHERS_WAIT",
        "409 WRONG_STATUS"
    })
    @PostMapping("/api/orders/{id}/payment-extensions")
    OrderView extend(Caller caller, @PathVariable UUID id) {
        longHolds.requireConfirmedAddress(OrderAccess.asCustomer(orders, caller, id), caller);
        return answer(id, extending.handle(new OrderId(id), caller.id()), caller);
    }

    /// Moves the deadline to pay an order that is NOTPAYED, or to collect one that is READY. It
    /// does not matter whether other customers wait for the wine. More time to pay needs a customer
    /// whose e-mail address is confirmed.
    @Operation(
            summary = "Give a customer more time to pay or to collect",
            description =
                    """
                    The order has to be `NOTPAYED` or `READY`, and gets a later `paymentDueAt` or
                    `pickup.collectBy`. `until` is at most 90 days ahead, and a deadline never moves
                    back. An unpaid order whose customer has not confirmed the e-mail address gets
                    `CUSTOMER_NOT_CONFIRMED`, or 503 if user-service cannot tell.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 CUSTOMER_NOT_CONFIRMED",
        "409 EXTENSION_LIMIT_REACHED",
        "409 OTHERS_WAIT",
        "409 WRONG_STATUS"
    })
    @PutMapping("/api/orders/{id}/deadline")
    OrderView moveDeadline(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody NewDeadline body) {
        longHolds.requireConfirmedAddress(
                OrderAccess.asCustomerOrStaff(orders, caller, id), caller);
        return answer(
                id,
                extending.extendTo(new OrderId(id), body.until().truncatedTo(ChronoUnit.SECONDS)),
                caller);
    }

    private static OrderView answer(UUID id, Optional<Outcome> outcome, Caller caller) {
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Extended(var order) -> OrderView.of(order, caller);
            case Outcome.OutOfRange(var earliest, var latest) ->
                    throw ProblemException.invalid(
                            "until", "must be between " + earliest + " and " + latest);
            case Outcome.OthersWait(var order) ->
                    throw refused(
                            OrderProblem.OTHERS_WAIT,
                            "Other customers wait for this wine. Pay by " + order.paymentDueAt(),
                            order);
            case Outcome.LimitReached(var order) ->
                    throw refused(
                            OrderProblem.EXTENSION_LIMIT_REACHED,
                            "The deadline was moved ten times. Pay by " + order.paymentDueAt(),
                            order);
            case Outcome.WrongStatus(var order) ->
                    throw refused(
                            OrderProblem.WRONG_STATUS,
                            "The order has no deadline that this call can move",
                            order);
            case Outcome.Unanswered _ ->
                    throw new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "product-service has not answered yet; the deadline moves when it does");
        };
    }

    record NewDeadline(@NotNull Instant until) {}
}
