package com.winemall.product.audit;

import com.winemall.audit.order.OrderTrace;
import com.winemall.audit.order.RestoreStock;
import com.winemall.audit.order.StockRepairApi;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.RestoreStockHandler;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StockRepairController implements StockRepairApi {

    private static final int BUYERS_MAX = 50;

    private final RestoreStockHandler handler;
    private final JdbcClient jdbc;

    StockRepairController(RestoreStockHandler handler, JdbcClient jdbc) {
        this.handler = handler;
        this.jdbc = jdbc;
    }

    @RolesAllowed("ADMIN")
    @Override
    public OrderTrace trace(UUID id) {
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

    @RolesAllowed("ADMIN")
    @Override
    public List<UUID> buyers(UUID id, @Nullable UUID saleId) {
        return jdbc.sql(
                        """
                        select order_id from stock_hold
                        where product_id = :id and state in ('HELD', 'COMMITTED')
                          and sale_id is not distinct from :sale::uuid
                        order by created_at desc, order_id desc
                        limit :max
                        """)
                .param("id", id)
                .param("sale", saleId)
                .param("max", BUYERS_MAX)
                .query((row, _) -> row.getObject("order_id", UUID.class))
                .list();
    }

    @RolesAllowed("ADMIN")
    @Override
    public RestoreStock.Outcome restore(RestoreStock command, boolean preview) {
        return handler.handle(command, preview);
    }
}
