package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.CancellationOutcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.CustomerAction;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import com.winemall.tokens.Role;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Cancels an order, or some of its lines.
@RestController
@RequestMapping("/api/orders/{id}/cancellation")
class CancellationController {

    private final CancelOrderHandler cancelling;
    private final OrderChangeService orderChanges;
    private final OrderRepository orders;
    private final IdempotencyService idempotency;
    private final OrderViewAssembler views;

    CancellationController(
            CancelOrderHandler cancelling,
            OrderChangeService orderChanges,
            OrderRepository orders,
            IdempotencyService idempotency,
            OrderViewAssembler views) {
        this.cancelling = cancelling;
        this.orderChanges = orderChanges;
        this.orders = orders;
        this.idempotency = idempotency;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Cancel an order",
            description =
                    """
                    Cancels the order, refunds any payment and returns the order, even if it was
                    already cancelled. Available to the order's customer and `SUPPORT`. If a
                    customer cancels an added order and the rest of its box loses free delivery,
                    that cost is withheld as `keptForBox`. A staff `message` is emailed to the
                    customer and stored as `cancellationMessage`. A staff `reason` is stored as the
                    internal `cancellationNote`.

                    **Partial cancellation.** Send `lines` to cancel only some items;
                    `Idempotency-Key` applies only in this case. An unpaid order's total is reduced.
                    A paid order is refunded what it now costs less under its original terms, and
                    `reason` and `message` are stored on the refund. If staff cancel items, the
                    order keeps its coupon and free delivery. If the customer does, it loses each
                    benefit whose minimum it no longer meets.

                    Fails with `NOT_CANCELLABLE` if:

                    - The order has been shipped or collected, or has ended for another reason.
                    - A payment is still in progress after 4 s.
                    - The caller is the customer and the order has `sentToCellarAt`.
                    - The remaining items would cost too little to charge, or no less than was paid.
                    - The customer would keep fewer than `minimumBottles`.
                    """)
    @RolesAllowed({"CUSTOMER", "CELLAR", "SUPPORT"})
    @CustomerAction
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 ORDER_NOT_FOUND", "409 NOT_CANCELLABLE"})
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> cancel(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody(required = false) @Nullable Cancellation body) {
        if (body == null || body.lines() == null) {
            return cancelAll(caller, id, body == null ? Cancellation.EMPTY : body);
        }
        // The wait happens before the transaction, which would otherwise keep the order locked
        // during it.
        orders.find(new OrderId(id))
                .filter(order ->
                        order.status() == OrderStatus.PENDING
                                || order.status() == OrderStatus.PAYING)
                .ifPresent(cancelling::awaitPayment);
        return idempotency.once(caller, request, body, () -> cancelLines(caller, id, body));
    }

    private ResponseEntity<?> cancelAll(Caller caller, UUID id, Cancellation body) {
        var outcome =
                cancelling.handle(new OrderId(id), mayCancel(caller), it -> body.of(it, caller));
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case CancellationOutcome.Done(var order) -> accepted(caller, order);
            case CancellationOutcome.AlreadyCancelled(var order) -> accepted(caller, order);
            case CancellationOutcome.NotPossible(var order, var detail) ->
                    throw notCancellable(order, detail);
        };
    }

    private ResponseEntity<?> cancelLines(Caller caller, UUID id, Cancellation body) {
        var lines = RequestedLine.toOrderLines(body.lines());
        var outcome =
                orderChanges.change(
                        new OrderId(id),
                        mayCancel(caller),
                        it -> it.adjustments().cancel(lines, body.of(it.order(), caller)));
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Adjusted(var order, _) -> accepted(caller, order);
            case Outcome.Settled(var order) -> accepted(caller, order);
            case Outcome.NotPossible(var order, var detail) -> throw notCancellable(order, detail);
            case Outcome.TooMuch(var detail) ->
                    throw new ProblemException(
                            CommonProblem.INVALID_REQUEST,
                            detail,
                            Map.of("errors", List.of(new InvalidField("lines", detail))));
        };
    }

    private static Predicate<Order> mayCancel(Caller caller) {
        return order -> caller.has(Role.SUPPORT) || order.customerId().equals(caller.id());
    }

    private ResponseEntity<?> accepted(Caller caller, Order order) {
        return ResponseEntity.accepted().body(views.of(caller, order));
    }

    private static ProblemException notCancellable(Order order, String detail) {
        return OrderProblem.rejected(OrderProblem.NOT_CANCELLABLE, detail, order);
    }

    /// A request to cancel all or part of an order.
    ///
    /// @param reason an internal note, which the customer sees only in their data export
    /// @param message a message from staff, shown to the customer on the order page and in the
    ///   email
    /// @param lines the items to cancel; omit to cancel the whole order
    record Cancellation(
            @Nullable @Size(max = 500) String reason,
            @Nullable @Size(max = 500) String message,
            @Nullable @Size(min = 1, max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines)
            implements StrictBody {

        static final Cancellation EMPTY = new Cancellation(null, null, null);

        Cancellation {
            message = message == null || message.isBlank() ? null : message.strip();
        }

        Order.Cancellation of(Order order, Caller caller) {
            return order.placement().cancellationBy(caller.id(), reason, message);
        }
    }
}
