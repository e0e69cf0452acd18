package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.Hold;
import com.winemall.product.stock.Stock;
import java.time.Instant;
import java.util.Collection;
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

    /// Ends holds whose time is over. Lock the stock first.
    List<Hold> endOverdue(List<Stock> stocks, Instant now) {
        return jdbc.sql(
                        """
                        update stock_hold
                        set state = 'EXPIRED', updated_at = :now
                        where product_id = any(:products::uuid[])
                          and state = 'HELD'
                          and expires_at <= :now
                        returning %s
                        """
                                .formatted(HoldRow.COLUMNS))
                .param("products", texts(stocks, Stock::productId))
                .param("now", utc(now))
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
                            where product_id = line.product and state = 'WAITING'
                            order by queue_seq
                            limit :headMax) as head
                        order by product_id, queue_seq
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

    void store(Collection<Hold> holds, Instant now) {
        if (holds.isEmpty()) {
            return;
        }
        List<HoldRow> rows = holds.stream().map(HoldRow::of).toList();
        jdbc.sql(
                        """
                        insert into stock_hold (
                            order_id, product_id, customer_id, sale_id, command_id, quantity,
                            state, title, unit_price, expires_at, queue_seq, announced_position,
                            wait_until, hold_when_served, reason, available, given_back, written_off, created_at, updated_at)
                        select *, :now, :now
                        from unnest(
                            :orders::uuid[], :products::uuid[], :customers::uuid[], :sales::uuid[],
                            :commands::text[], :quantities::integer[], :states::text[],
                            :titles::jsonb[], :prices::bigint[], :expiries::timestamptz[],
                            :places::bigint[], :positions::integer[], :waits::timestamptz[],
                            :holdsWhenServed::bigint[], :reasons::text[], :availables::integer[],
                            :givenBacks::integer[], :writtenOffs::integer[])
                        on conflict (order_id, product_id) do update
                        set quantity = excluded.quantity, state = excluded.state,
                            sale_id = excluded.sale_id,
                            title = excluded.title,
                            unit_price = excluded.unit_price,
                            expires_at = excluded.expires_at,
                            reason = excluded.reason,
                            available = excluded.available,
                            given_back = excluded.given_back,
                            written_off = excluded.written_off,
                            updated_at = excluded.updated_at
                        """)
                .param("now", utc(now))
                .param("orders", texts(rows, row -> row.hold().orderId()))
                .param("products", texts(rows, row -> row.hold().productId()))
                .param("customers", texts(rows, row -> row.hold().customerId()))
                .param("sales", texts(rows, row -> row.hold().saleId()))
                .param("commands", texts(rows, row -> row.hold().commandId()))
                .param("quantities", ints(rows, row -> row.hold().quantity()))
                .param("states", texts(rows, HoldRow::state))
                .param("titles", texts(rows, HoldRow::title))
                .param("prices", longs(rows, row -> row.hold().unitPrice()))
                .param("expiries", texts(rows, HoldRow::expiresAt))
                .param("places", texts(rows, HoldRow::sequence))
                .param("positions", texts(rows, HoldRow::position))
                .param("waits", texts(rows, HoldRow::waitUntil))
                .param("holdsWhenServed", texts(rows, HoldRow::holdWhenServed))
                .param("reasons", texts(rows, HoldRow::reason))
                .param("availables", texts(rows, HoldRow::available))
                .param("givenBacks", ints(rows, HoldRow::givenBack))
                .param("writtenOffs", ints(rows, HoldRow::writtenOff))
                .update();
    }
}
