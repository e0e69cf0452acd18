package com.winemall.product.audit;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.RestoreStock;
import com.winemall.product.stock.RestoreStockHandler;
import com.winemall.starter.audit.OrderTrace;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// This service's part in the repair of an order, which order-orchestrator leads (ADR 69). The
/// gateway has no route to it.
@RestController
class StockRepairController {

    private static final int BUYERS_MAX = 50;

    private final RestoreStockHandler handler;
    private final JdbcClient jdbc;

    StockRepairController(RestoreStockHandler handler, JdbcClient jdbc) {
        this.handler = handler;
        this.jdbc = jdbc;
    }

    @GetMapping("/repairs/holds/{id}")
    OrderTrace trace(@PathVariable UUID id) {
        var customer =
                jdbc.sql(
                                "select customer_id from stock_hold where order_id = :id and customer_id is not null limit 1")
                        .param("id", id)
                        .query((row, _) -> new CustomerId(row.getObject("customer_id", UUID.class)))
                        .optional();
        var lines =
                jdbc.sql(
                                "select product_id, quantity from stock_hold where order_id = :id order by product_id")
                        .param("id", id)
                        .query((row, _) ->
                                new OrderLine(
                                        new ProductId(row.getObject("product_id", UUID.class)),
                                        row.getInt("quantity")))
                        .list();
        return new OrderTrace(customer.orElse(null), lines, null);
    }

    /// Lists the last orders that have got units of a wine, the newest first.
    ///
    /// @param eventId the sale from which they got them; absent for the shelf
    @GetMapping("/repairs/products/{id}/buyers")
    List<UUID> buyers(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID eventId) {
        return jdbc.sql(
                        """
                        select order_id from stock_hold
                        where product_id = :id and state in ('HELD', 'COMMITTED')
                          and event_id is not distinct from :event::uuid
                        order by created_at desc, order_id desc
                        limit :max
                        """)
                .param("id", id)
                .param("event", eventId)
                .param("max", BUYERS_MAX)
                .query((row, _) -> row.getObject("order_id", UUID.class))
                .list();
    }

    @PostMapping("/repairs/stock")
    RestoreStock.Outcome restore(@RequestBody RestoreStock command, @RequestParam boolean preview) {
        return handler.handle(command, preview);
    }
}
