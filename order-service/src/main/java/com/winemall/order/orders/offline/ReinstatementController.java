package com.winemall.order.orders.offline;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.ReinstatementRules.Outcome;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.shop.DataLossGate;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReinstatementController {

    private static final Problem NO_STOCK_TO_REINSTATE =
            new Problem("NO_STOCK_TO_REINSTATE", 409, "Too few bottles are free for the order");

    private final OrderRepository orders;
    private final BuyerRepository buyers;
    private final DataLossGate dataLossGate;
    private final Clock clock;
    private final ReinstateOrderHandler handler;
    private final OrderViewAssembler views;

    ReinstatementController(
            OrderRepository orders,
            BuyerRepository buyers,
            DataLossGate dataLossGate,
            Clock clock,
            ReinstateOrderHandler handler,
            OrderViewAssembler views) {
        this.orders = orders;
        this.buyers = buyers;
        this.dataLossGate = dataLossGate;
        this.clock = clock;
        this.handler = handler;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Reinstate an expired order",
            description =
                    """
                    After a late payment, creates a new order with the expired order's wines, prices
                    and payments, using only uncommitted stock. Waits up to 5 s; check the new
                    order's `status`, because the saga can reject it. `offlinePayment.reinstatedAs`
                    and `reinstates` link the two orders. The request is idempotent, and a rejected
                    request records nothing.

                    - `NO_STOCK_TO_REINSTATE`: a wine is out of stock or off sale.
                    - `NOT_REINSTATABLE`: the order did not expire in the last 30 days, is on hold
                      or is underpaid; the stock lookup failed; or the customer's account is deleted
                      or blocked.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 NOT_REINSTATABLE",
        "409 NO_STOCK_TO_REINSTATE",
        "503 SELLING_STOPPED"
    })
    @PostMapping("/api/orders/{id}/reinstatement")
    OrderView reinstate(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody Reinstatement body) {
        var lapsed = orders.find(new OrderId(id)).orElseThrow(() -> OrderProblem.notFound(id));
        requireOrdering(lapsed);
        var latePayment = body.payment() == null ? null : body.payment().by(caller);
        var outcome =
                handler.handle(lapsed, latePayment, new Order.Staff(caller.id(), caller.name()));
        return switch (outcome) {
            case Outcome.Placed(var successor) -> views.forStaff(caller, successor);
            case Outcome.OutOfStock(var wine, int available) ->
                    throw new ProblemException(
                            NO_STOCK_TO_REINSTATE,
                            "Other customers or a sale have the bottles now, or the wine is off sale. Nothing was recorded. Record the payment, and refund it",
                            Map.of("productId", wine, "available", available));
            case Outcome.NotPossible(var order, var detail) ->
                    throw OrderProblem.rejected(OrderProblem.NOT_REINSTATABLE, detail, order);
        };
    }

    private void requireOrdering(Order lapsed) {
        dataLossGate.requireNoDataLoss();
        if (lapsed.checkout().promoCode() != null) {
            dataLossGate.requireNoCouponDataLoss();
        }
        var customer = lapsed.customerId();
        if (!buyers.findDeleted(List.of(customer)).isEmpty()
                || buyers.wasBlockedSince(customer, clock.instant())) {
            throw OrderProblem.rejected(
                    OrderProblem.NOT_REINSTATABLE,
                    "The customer's account is deleted or blocked",
                    lapsed);
        }
    }

    /// A request to reinstate an expired order.
    ///
    /// @param payment a payment to record in the same request; omit if the full amount is already
    ///   recorded
    record Reinstatement(@Nullable @Valid LatePayment payment) implements StrictBody {}

    /// An offline payment received after the order expired.
    ///
    /// @param id a client-generated entry ID, which makes the request idempotent
    /// @param means how the money was paid
    /// @param amount the amount received, in minor units of the shop's currency
    record LatePayment(
            @NotNull UUID id,
            @NotNull MoneyEntry.Means means,
            @Positive @Max(MoneyEntry.AMOUNT_MAX) long amount)
            implements MoneyEntryForm {}
}
