package com.winemall.order.orders.adjustment;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.ReplacementRules.Outcome;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.order.shop.StockClient;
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
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/orders/{id}/replacements")
class ReplacementController {

    private static final Problem NO_STOCK_TO_REPLACE =
            new Problem(
                    "NO_STOCK_TO_REPLACE", 409, "There are too few bottles for the replacement");

    private final StockClient stock;
    private final OrderChangeService orderChanges;
    private final OrderRepository orders;
    private final IdempotencyService idempotency;
    private final OrderViewAssembler views;

    ReplacementController(
            StockClient stock,
            OrderChangeService orderChanges,
            OrderRepository orders,
            IdempotencyService idempotency,
            OrderViewAssembler views) {
        this.stock = stock;
        this.orderChanges = orderChanges;
        this.orders = orders;
        this.idempotency = idempotency;
        this.views = views;
    }

    /// @param id the order ID
    @Operation(
            summary = "Create a replacement",
            description =
                    """
                    Creates a free order to the same destination, linked by `replaces`. Its stock is
                    reserved asynchronously.

                    - `NOT_REPLACEABLE`: the order has not been shipped or collected or is on hold,
                      or the items are refunded, being returned or being replaced.
                    - `NO_STOCK_TO_REPLACE`: stock of `productId` is insufficient. `available`
                      counts the units not committed to orders, backorders or sales.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "403 OWN_ORDER",
        "404 ORDER_NOT_FOUND",
        "409 NOT_REPLACEABLE",
        "409 NO_STOCK_TO_REPLACE"
    })
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "202",
            content = @Content(schema = @Schema(implementation = OrderView.class)))
    ResponseEntity<?> place(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody NewReplacement body) {
        var lines = RequestedLine.toOrderLines(body.lines());
        var unclaimed = stock.of(lines.stream().map(OrderLine::productId).toList());
        return idempotency.once(
                caller,
                request,
                body,
                () -> place(id, lines, new Order.Staff(caller.id(), caller.name()), unclaimed));
    }

    private ResponseEntity<?> place(
            UUID id, List<OrderLine> lines, Order.Staff by, Map<ProductId, Integer> unclaimed) {
        var outcome =
                orderChanges.change(
                        new OrderId(id), it -> it.replacements().place(lines, by, unclaimed));
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Placed(var replacement) ->
                    ResponseEntity.accepted()
                            .location(URI.create("/api/orders/" + replacement.id()))
                            .body(views.forStaff(Caller.current(), replacement));
            case Outcome.OutOfStock(var wine, int available) ->
                    throw new ProblemException(
                            NO_STOCK_TO_REPLACE,
                            "If a sale has unsold bottles, lower its quantity first. Otherwise refund the bottles",
                            Map.of("productId", wine, "available", available));
            case Outcome.NotPossible(var order, var detail) ->
                    throw OrderProblem.rejected(OrderProblem.NOT_REPLACEABLE, detail, order);
        };
    }

    /// @param id the order ID
    @Operation(
            summary = "List an order's replacements",
            description = "Returns the orders that reference this order in `replaces`.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping
    List<OrderView> list(Caller caller, @PathVariable UUID id) {
        var order = orders.find(new OrderId(id)).orElseThrow(() -> OrderProblem.notFound(id));
        return views.listForStaff(caller, orders.replacementsOf(Set.of(order.id())));
    }

    /// A request to replace items free of charge.
    ///
    /// @param lines the items to replace
    record NewReplacement(
            @NotNull @Size(min = 1, max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid RequestedLine> lines)
            implements StrictBody {}
}
