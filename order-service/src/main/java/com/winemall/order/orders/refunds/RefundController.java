package com.winemall.order.orders.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.adjustment.AdjustmentRepository;
import com.winemall.order.orders.adjustment.RequestedLine;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.billing.AdjustOrder.Outcome;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.pricing.AmountFor;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/orders/{id}/refunds")
class RefundController {

    private static final Problem REFUND_TOO_LARGE =
            new Problem("REFUND_TOO_LARGE", 422, "The refund exceeds the refundable amount");

    private final OrderChangeService orderChanges;
    private final AdjustmentRepository adjustments;
    private final RefundRepository refunds;
    private final OrderRepository orders;
    private final IdempotencyService idempotency;

    RefundController(
            OrderChangeService orderChanges,
            AdjustmentRepository adjustments,
            RefundRepository refunds,
            OrderRepository orders,
            IdempotencyService idempotency) {
        this.orderChanges = orderChanges;
        this.adjustments = adjustments;
        this.refunds = refunds;
        this.orders = orders;
        this.idempotency = idempotency;
    }

    /// @param id the order ID
    @Operation(
            summary = "Create a refund",
            description =
                    """
                    Refunds items or an amount. The new refund is `PENDING` or `REFUNDED`. Fails
                    with `NOT_REFUNDABLE` if the order is unpaid or its payment has a dispute that is not
                    `refundable`, or if a lost discount or free delivery leaves nothing to refund.

                    Without `amount`, the refund is the cost of `lines`, plus delivery if they are
                    the last items in their box. Without `lines`, it reduces the price of the wine
                    `forProductId`, of delivery (`forDelivery: true`), or otherwise of the whole
                    order. That reduction stays with the items kept, so it lowers a later refund
                    only if they cost less than the reduction.

                    Items in open returns are refunded first, which settles those returns, unless
                    `separateFromWithdrawals` is true. `withdrawalReason` applies to all lines. By default,
                    returned items keep the customer's reason and others count as the shop's fault.
                    An `amount` that covers the lines in full also counts as the shop's fault.

                    Refunding the last items of an unfulfilled order ends it with a full refund.
                    With `CHANGED_MIND`, the delivery cost for the rest of its box is withheld as
                    `keptForBox`.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 NOT_REFUNDABLE",
        "422 REFUND_TOO_LARGE"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = RefundView.class)))
    ResponseEntity<?> refund(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewRefund body) {
        if (body.lines() == null && body.amount() == null) {
            throw ProblemException.invalid("amount", "or lines are needed");
        }
        if (body.hasSubject() && body.amount() == null) {
            throw ProblemException.invalid("amount", "is needed with forProductId and forDelivery");
        }
        if (body.forProductId() != null && Boolean.TRUE.equals(body.forDelivery())) {
            throw ProblemException.invalid("forDelivery", "must be absent with forProductId");
        }
        return idempotency.once(caller, request, body, () -> refund(caller, id, body));
    }

    private ResponseEntity<?> refund(Caller caller, UUID id, NewRefund body) {
        var request =
                new AdjustOrder(
                        RequestedLine.toOrderLines(body.lines()),
                        body.amount(),
                        body.reason().strip(),
                        body.message() == null || body.message().isBlank() ? null : body.message(),
                        body.restock(),
                        body.amountFor(),
                        Boolean.TRUE.equals(body.separateFromWithdrawals()),
                        body.withdrawalReason());
        var outcome = orderChanges.change(new OrderId(id), it -> it.adjustments().refund(request));
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Adjusted(_, var adjustment) ->
                    ResponseEntity.created(URI.create("/api/orders/" + id + "/refunds"))
                            .body(viewOf(new OrderId(id), adjustment, caller));
            case Outcome.NotPossible(var order, var detail) ->
                    throw OrderProblem.rejected(OrderProblem.NOT_REFUNDABLE, detail, order);
            case Outcome.TooMuch(var detail) ->
                    throw new ProblemException(REFUND_TOO_LARGE, detail);

            case Outcome.Settled(var order) ->
                    throw new IllegalStateException(order.id() + " was refunded without a refund");
        };
    }

    private RefundView viewOf(OrderId order, Adjustment adjustment, Caller caller) {
        return refunds.of(Set.of(order)).stream()
                .filter(refund -> refund.id().equals(adjustment.id().value()))
                .findAny()
                .map(refund -> RefundView.of(refund, adjustment, caller))
                .orElseGet(() -> RefundView.withoutMoney(adjustment));
    }

    /// @param id the order ID
    /// @param all whether to include the refund of the remaining balance when the order ended
    @Operation(
            summary = "List an order's refunds",
            description =
                    """
                    Returns the refunds issued while the order was active. Available to the order's
                    customer and to staff.

                    `status` is `PENDING` until the customer is repaid, and reverts to `PENDING` if
                    the refund fails later. `state` gives the detail; see `docs/operations/payments.md`.
                    Refunds of offline payments are `DUE` until staff settle them, or `SET_OFF` if
                    offset against an unpaid balance.
                    """)
    @RolesAllowed(AccessRules.ANY_TOKEN)
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping
    List<RefundView> list(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(defaultValue = "false") boolean all) {
        var order = OrderAccess.asCustomerOrStaff(orders, caller, id);
        var adjusted =
                adjustments.of(Set.of(order.id())).stream()
                        .collect(Collectors.toMap(it -> it.id().value(), it -> it));
        var listed =
                refunds.of(Set.of(order.id())).stream()
                        // An order that has ended without its money has nothing to refund.
                        .filter(refund ->
                                adjusted.containsKey(refund.id())
                                        || (all && refund.state() != RefundState.SET_OFF))
                        .map(refund -> RefundView.of(refund, adjusted.get(refund.id()), caller))
                        .toList();
        return RefundView.withRunningTotals(listed);
    }

    /// A request to refund items or an amount.
    ///
    /// @param lines the items to refund; omit for an amount-only refund
    /// @param amount the refund amount, in minor units of the shop's currency; defaults to the cost
    ///   of the items
    /// @param reason an internal note, which the customer sees only in their data export
    /// @param message a message for the customer, shown on the order page and in the email
    /// @param restock whether to return the items to stock
    /// @param forProductId the ID of the product that the amount applies to. Without this field or
    ///   `forDelivery`, the amount is spread across all wines
    /// @param forDelivery true to apply the amount to the delivery cost
    /// @param separateFromWithdrawals true if the items are separate from those in open returns
    /// @param withdrawalReason the return reason for all items. By default, items in an open return
    ///   keep the customer's reason, and others count as the shop's fault
    record NewRefund(
            @Nullable @Size(min = 1, max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines,
            @Nullable @Min(1) Long amount,
            @NotBlank @Size(max = 500) String reason,
            @Nullable @Size(max = 500) String message,
            @NotNull Boolean restock,
            @Nullable UUID forProductId,
            @Nullable Boolean forDelivery,
            @Nullable Boolean separateFromWithdrawals,
            @Nullable WithdrawalReason withdrawalReason)
            implements StrictBody {

        boolean hasSubject() {
            return !(amountFor() instanceof AmountFor.WholeOrder);
        }

        AmountFor amountFor() {
            if (forProductId != null) {
                return new AmountFor.Wine(new ProductId(forProductId));
            }
            return Boolean.TRUE.equals(forDelivery)
                    ? new AmountFor.Delivery()
                    : new AmountFor.WholeOrder();
        }
    }
}
