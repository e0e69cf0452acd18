package com.winemall.order.orders.extension;

import static com.winemall.order.orders.web.OrderProblem.refused;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.deadlines.ExtensionRules.Outcome;
import com.winemall.order.orders.web.LongHolds;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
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
    /// queued for the wine. The customer's e-mail address has to be confirmed.
    @Operation(summary = "Ask for more time to pay")
    @PostMapping("/api/orders/{id}/payment-extensions")
    OrderView extend(Caller caller, @PathVariable UUID id) {
        longHolds.requireConfirmedAddress(OrderAccess.asCustomer(orders, caller, id), caller);
        return answer(id, extending.handle(new OrderId(id), caller.id()), caller);
    }

    /// Moves the deadline to pay an order that is NOTPAYED, or to collect one that is READY. It
    /// does not matter whether other customers wait for the wine. More time to pay needs a customer
    /// whose e-mail address is confirmed.
    @Operation(summary = "Give a customer more time to pay or to collect")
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
