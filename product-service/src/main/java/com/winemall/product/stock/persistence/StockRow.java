package com.winemall.product.stock.persistence;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.TitleColumns;
import com.winemall.product.stock.Deficit;
import com.winemall.product.stock.ReorderPolicy;
import com.winemall.product.stock.Stock;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// Maps a row of `stock s` joined with `product p`.
final class StockRow {

    static final String COLUMNS =
            """
            s.product_id, p.title, p.pack_size, p.bottle_ml, p.price, s.on_hand, s.held, s.waiting,
            s.missing, s.short_orders, s.shortage_version, s.open_units, s.for_sale, s.backorder_seq,
            s.version, p.reorder_quantity, coalesce(p.reorder_point, -1) as reorder_point
            """;

    private StockRow() {}

    static Stock read(ResultSet row, int number) throws SQLException {
        var reorderQuantity = row.getObject("reorder_quantity", Integer.class);
        return new Stock(
                        new ProductId(row.getObject("product_id", UUID.class)),
                        TitleColumns.ofJson(row.getString("title")),
                        row.getLong("price"),
                        row.getInt("on_hand"),
                        row.getInt("held"),
                        row.getInt("waiting"),
                        row.getInt("open_units"),
                        row.getBoolean("for_sale"),
                        row.getLong("backorder_seq"),
                        row.getLong("version"),
                        reorderQuantity == null
                                ? null
                                : new ReorderPolicy(row.getInt("reorder_point"), reorderQuantity))
                .inPacksOf(row.getInt("pack_size"))
                .inBottlesOf(row.getInt("bottle_ml"))
                .withDeficit(deficit(row));
    }

    private static Deficit deficit(ResultSet row) throws SQLException {
        int missing = row.getInt("missing");
        List<OrderId> orders =
                missing == 0
                        ? List.of()
                        : Stream.of((UUID[]) row.getArray("short_orders").getArray())
                                .map(OrderId::new)
                                .toList();
        return new Deficit(missing, orders, row.getLong("shortage_version"));
    }
}
