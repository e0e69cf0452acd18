package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.Stock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `stock_hold`.
@Repository
class JdbcHoldRepository {

    /// Backorders that one transaction can serve; the sweeper serves the rest.
    private static final int FIRST_BACKORDERS_MAX = 200;

    private final JdbcClient jdbc;

    JdbcHoldRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Hold> unpaidBefore(Instant time) {
        return jdbc.sql(
                        "select %s from stock_hold where state = 'HELD' and updated_at < :time"
                                .formatted(HoldRow.COLUMNS))
                .param("time", utc(time))
                .query(HoldRow::read)
                .list();
    }

    /// The first backorders of each of these products.
    Map<ProductId, List<Hold>> firstBackorders(List<Stock> stocks) {
        return jdbc
                .sql(
                        """
                        select %1$s
                        from unnest(:products::uuid[]) as line (product)
                        cross join lateral (
                            select %1$s
                            from stock_hold
                            where product_id = line.product and state = 'BACKORDERED'
                            order by backorder_seq
                            limit :headMax) as head
                        order by product_id, backorder_seq
                        """
                                .formatted(HoldRow.COLUMNS))
                .param("products", texts(stocks, Stock::productId))
                .param("headMax", FIRST_BACKORDERS_MAX)
                .query(HoldRow::read)
                .list()
                .stream()
                .collect(Collectors.groupingBy(Hold::productId));
    }

    List<Hold> of(Set<OrderId> orders) {
        return jdbc.sql(
                        "select "
                                + HoldRow.COLUMNS
                                + " from stock_hold where order_id = any(:orders::uuid[])")
                .param("orders", texts(orders, OrderId::value))
                .query(HoldRow::read)
                .list();
    }

    List<Hold> unpaid(List<Stock> stocks) {
        return where(stocks, "state = 'HELD'");
    }

    List<Hold> unsent(List<Stock> stocks) {
        return where(stocks, "state = 'COMMITTED' and not sent");
    }

    private List<Hold> where(List<Stock> stocks, String condition) {
        return jdbc.sql(
                        "select %s from stock_hold where product_id = any(:products::uuid[]) and %s"
                                .formatted(HoldRow.COLUMNS, condition))
                .param("products", texts(stocks, Stock::productId))
                .query(HoldRow::read)
                .list();
    }
}
