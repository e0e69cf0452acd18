package com.winemall.order.orders.changes;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `order_note`.
@Repository
public class OrderNoteRepository {

    private static final int LISTED_MAX = 200;

    private final JdbcClient jdbc;
    private final Clock clock;

    OrderNoteRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// @return empty if the order does not exist
    Optional<OrderNote> add(OrderId order, String staffName, String text) {
        return jdbc.sql(
                        """
                        insert into order_note (order_id, at, staff_name, text)
                        select id, :now, :name, :text from customer_order where id = :order
                        returning at, staff_name as by, text
                        """)
                .param("order", order.value())
                .param("now", utc(clock.instant()))
                .param("name", staffName)
                .param("text", text)
                .query(RecordMapper.of(OrderNote.class))
                .optional();
    }

    List<OrderNote> newestFirst(OrderId order) {
        return jdbc.sql(
                        """
                        select at, staff_name as by, text from order_note
                        where order_id = :order
                        order by number desc
                        limit :max
                        """)
                .param("order", order.value())
                .param("max", LISTED_MAX)
                .query(RecordMapper.of(OrderNote.class))
                .list();
    }

    /// Deletes all notes on these orders.
    public void deleteOf(Set<OrderId> orders) {
        jdbc.sql("delete from order_note where order_id = any(:orders::uuid[])")
                .param("orders", texts(orders, id -> id))
                .update();
    }
}
