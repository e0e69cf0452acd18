package com.winemall.order.orders.placement;

import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.shop.DataLossGate;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Places the order of an HTTP request exactly once, for a customer or for staff.
@Component
class NewOrderService {

    private final PlaceOrderHandler placeOrderHandler;
    private final IdempotencyService idempotency;
    private final DataLossGate dataLossGate;

    NewOrderService(
            PlaceOrderHandler placeOrderHandler,
            IdempotencyService idempotency,
            DataLossGate dataLossGate) {
        this.placeOrderHandler = placeOrderHandler;
        this.idempotency = idempotency;
        this.dataLossGate = dataLossGate;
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
        var network =
                caller.emailConfirmed() || caller.isStaff() ? null : ClientNetwork.of(request);
        var mailboxHash = network == null ? null : caller.mailboxHash();
        var key = idempotency.keyOf(caller, request);
        var response =
                key == null
                        ? null
                        : idempotency.stored(key, idempotency.fingerprint(request, body), accepted);
        return switch (placeOrderHandler.handle(
                new PlaceOrder(order, response, network, mailboxHash))) {
            case PlaceOrder.Outcome.Placed _ -> null;
            case PlaceOrder.Outcome.Replayed(var stored) ->
                    idempotency.replay(stored, idempotency.fingerprint(request, body));
            case PlaceOrder.Outcome.Rejection rejection -> throw OrderProblem.of(rejection);
        };
    }
}
