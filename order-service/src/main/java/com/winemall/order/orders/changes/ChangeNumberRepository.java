package com.winemall.order.orders.changes;

import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the numbers that the trigger `number_change` gives to the changes of orders, payments and
/// refunds, and to the entries in `returned_money`.
@Repository
public class ChangeNumberRepository {

    private static final String CHANGES =
            """
            from (select change_number, id as order_id from customer_order
                  union all select change_number, order_id from payment
                  union all select change_number, order_id from refund
                  union all select change_number, order_id from returned_money) as changes
            """;

    /// An SQL expression for the number of the last committed change.
    public static final String LAST_COMMITTED = "(select max(change_number) " + CHANGES + ")";

    private final JdbcClient jdbc;

    ChangeNumberRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the changes after a number, up to the first one that may still be uncommitted.
    ///
    /// The three statements have to stay in this order, each with a snapshot of its own. A
    /// transaction with a number up to `last` then either shows its lock, or has ended before the
    /// rows are read.
    public List<Change> after(long number, int max) {
        long last = last();
        long settled =
                jdbc.sql(
                                """
                                select least(:last, min(((classid::bigint - 1000) << 31) + objid::bigint))
                                from pg_locks
                                where locktype = 'advisory' and objsubid = 2
                                  and classid between 1000 and 1999
                                  and database = (select oid from pg_database
                                                  where datname = current_database())
                                """)
                        .param("last", last)
                        .query(Long.class)
                        .single();
        return jdbc.sql(
                        """
                        select change_number as number, order_id %s
                        where change_number > :after and change_number <= :settled
                        order by change_number
                        limit :max
                        """
                                .formatted(CHANGES))
                .param("after", number)
                .param("settled", settled)
                .param("max", max)
                .query(RecordMapper.of(Change.class))
                .list();
    }

    /// Returns the orders with a committed change after this number.
    public Set<OrderId> ordersChangedAfter(long number) {
        return jdbc.sql("select distinct order_id " + CHANGES + "where change_number > :after")
                .param("after", number)
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    public long last() {
        return jdbc.sql("select last_value from change_number").query(Long.class).single();
    }

    public record Change(long number, OrderId orderId) {}
}
