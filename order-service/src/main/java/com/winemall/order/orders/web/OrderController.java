package com.winemall.order.orders.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.OrderWatchers;
import com.winemall.order.orders.Orders;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.shop.OpeningGate;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/orders")
class OrderController {

    private final NewOrders newOrders;
    private final OpeningGate opening;
    private final Orders orders;
    private final OrderWatchers watchers;

    OrderController(
            NewOrders newOrders, OpeningGate opening, Orders orders, OrderWatchers watchers) {
        this.newOrders = newOrders;
        this.opening = opening;
        this.orders = orders;
        this.watchers = watchers;
    }

    /// Accepts an order. The saga then decides in the background; with `Prefer: wait` the answer
    /// waits for its decision.
    @Operation(summary = "Place an order")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> place(
            Caller caller,
            HttpServletRequest request,
            @RequestHeader(name = "Prefer", required = false) @Nullable String prefer,
            @Valid @RequestBody NewOrder body) {
        opening.requireOpenFor(caller);
        body.requireOneLineToReserve();
        if (body.whenOutOfStock() == WhenOutOfStock.RESERVE) {
            caller.requireConfirmedEmail();
        }
        var order = newOrders.of(body, caller.id(), null);
        var timeout = Preference.wait(prefer);
        try (var watch = watchers.watch(order.id())) {
            var accepted = accepted(order, null);
            var earlier = newOrders.placeOnce(caller, request, body, order, accepted);
            if (earlier != null) {
                return timeout == null ? earlier : awaitDecision(earlier, timeout);
            }
            return timeout == null ? accepted : accepted(watch.await(timeout, order), timeout);
        }
    }

    private static ResponseEntity<OrderView> accepted(Order order, @Nullable Duration timeout) {
        var answer = ResponseEntity.accepted().location(URI.create("/api/orders/" + order.id()));
        if (timeout != null) {
            answer.header("Preference-Applied", "wait=" + timeout.toSeconds());
        }
        return answer.body(OrderView.of(order));
    }

    /// A repeated request with `Prefer: wait` also waits for the saga's decision.
    private ResponseEntity<?> awaitDecision(ResponseEntity<?> earlier, Duration timeout) {
        var location = Objects.requireNonNull(earlier.getHeaders().getLocation()).getPath();
        var id = new OrderId(UUID.fromString(location.substring(location.lastIndexOf('/') + 1)));
        try (var watch = watchers.watch(id)) {
            var order = orders.find(id).orElseThrow();
            return accepted(
                    order.status() == OrderStatus.PENDING ? watch.await(timeout, order) : order,
                    timeout);
        }
    }

    @GetMapping
    PageOf<OrderView> own(
            Caller caller,
            @RequestParam(required = false) @Nullable OrderStatus status,
            @Valid Paging paging) {
        var after = paging.after() == null ? null : new OrderId(paging.after());
        var page = orders.of(caller.id(), status, after, paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> orders.count(caller.id(), status)).map(OrderView::of);
    }

    @Operation(summary = "Get an order")
    @GetMapping("/{id}")
    OrderView one(Caller caller, @PathVariable UUID id) {
        return OrderView.of(OrderAccess.asCustomerOrStaff(orders, caller, id), caller);
    }
}
