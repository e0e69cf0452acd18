package com.winemall.order.orders.placement;

import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.shop.DataLossGate;
import com.winemall.order.shop.StockClient;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Places the order of an HTTP request exactly once, for a customer or for staff.
@Component
class NewOrderService {

    private final PlaceOrderHandler placeOrderHandler;
    private final IdempotencyService idempotency;
    private final DataLossGate dataLossGate;
    private final StockClient stock;

    NewOrderService(
            PlaceOrderHandler placeOrderHandler,
            IdempotencyService idempotency,
            DataLossGate dataLossGate,
            StockClient stock) {

        this.placeOrderHandler = placeOrderHandler;
        this.idempotency = idempotency;
        this.dataLossGate = dataLossGate;
        this.stock = stock;
    }

    /// Places the order, unless a request with the same idempotency key has placed one.
    ///
    /// @param accepted the response to store for retries
    /// @return the stored response if this is a retry; null if the order was placed
    /// @throws ProblemException if the order is rejected
    @Nullable ResponseEntity<?> placeOnce(
            Caller caller,
            HttpServletRequest request,
            NewOrder body,
            Order order,
            ResponseEntity<OrderView> accepted) {
        // Orders are rejected after a database has lost commits, until staff have checked it.
        dataLossGate.requireNoDataLoss();
        if (body.promoCode() != null) {
            dataLossGate.requireNoCouponDataLoss();
        }
        var network = networkOf(caller, request);
        var mailboxHash = network == null ? null : caller.mailboxHash();
        var key = idempotency.keyOf(caller, request);
        var response =
                key == null
                        ? null
                        : idempotency.stored(key, idempotency.fingerprint(request, body), accepted);
        var command = new PlaceOrder(order, response, network, mailboxHash, Map.of());
        var outcome = placeOrderHandler.handle(command);
        if (dependsOnStock(outcome)) {
            outcome = placeOrderHandler.handle(withStock(command));
        }
        return switch (outcome) {
            case PlaceOrder.Outcome.Placed _ -> null;
            case PlaceOrder.Outcome.Replayed(var stored) ->
                    idempotency.replay(stored, idempotency.fingerprint(request, body));
            case PlaceOrder.Outcome.Rejection rejection -> throw OrderProblem.of(rejection);
        };
    }

    /// Applies the limits of [#placeOnce], and places nothing.
    ///
    /// @param caller null for a visitor, who is taken for a new guest
    /// @throws ProblemException if a limit would reject the order
    void requireWithinLimits(@Nullable Caller caller, HttpServletRequest request, Order order) {
        var command = new PlaceOrder(order, null, networkOf(caller, request), null, Map.of());
        placeOrderHandler
                .preview(command)
                .flatMap(it ->
                        dependsOnStock(it)
                                ? placeOrderHandler.preview(withStock(command))
                                : Optional.of(it))
                .ifPresent(rejection -> {
                    throw OrderProblem.of(rejection);
                });
    }

    private static @Nullable String networkOf(@Nullable Caller caller, HttpServletRequest request) {
        return caller != null && (caller.emailConfirmed() || caller.isStaff())
                ? null
                : ClientNetwork.of(request);
    }

    /// The first attempt takes every product for scarce, so that an order within the limits needs
    /// no request to product-service.
    private static boolean dependsOnStock(PlaceOrder.Outcome outcome) {
        return outcome instanceof PlaceOrder.Outcome.TooManyUnpaid
                || outcome instanceof PlaceOrder.Outcome.NetworkLimitReached;
    }

    private PlaceOrder withStock(PlaceOrder command) {
        var available =
                stock.forSale(command.order().lines().stream().map(LineItem::productId).toList());
        if (available.isEmpty()) {
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "product-service did not return the stock; try again in a moment");
        }
        return command.withAvailable(available);
    }
}
