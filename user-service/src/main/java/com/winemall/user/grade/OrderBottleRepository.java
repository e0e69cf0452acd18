package com.winemall.user.grade;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `order_bottles`. The bottles of an order can only fall, so messages may arrive in any
/// order and more than once.
@Repository
public class OrderBottleRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    OrderBottleRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Stores the bottles of these orders, unless fewer are stored already. The row of a member who
    /// has left gets no member id.
    ///
    /// @param orders each order once
    /// @return the members whose paid orders these are, ordered by id
    List<UUID> lower(Collection<Row> orders) {
        return jdbc.sql(
                        """
                        with stored as (
                            insert into order_bottles (order_id, member_id, bottles, noted_at)
                            select order_id, member.id, bottles, :now
                            from unnest(:orders::uuid[], :members::uuid[], :bottles::integer[])
                                as news (order_id, member_id, bottles)
                            left join member on member.id = news.member_id
                            order by order_id
                            on conflict (order_id) do update
                            set member_id = coalesce(excluded.member_id, order_bottles.member_id),
                                bottles = least(excluded.bottles, order_bottles.bottles)
                            returning member_id)
                        select distinct member_id
                        from stored
                        where member_id is not null
                        order by member_id
                        """)
                .param("now", utc(clock.instant()))
                .param("orders", texts(orders, Row::orderId))
                .param("members", texts(orders, Row::paidBy))
                .param("bottles", texts(orders, it -> it.bottles().count()))
                .query((row, _) -> row.getObject("member_id", UUID.class))
                .list();
    }

    /// Stores the bottles of an order, also if fewer are stored.
    ///
    /// @return the member whose paid order it is
    Optional<UUID> replace(Row order) {
        jdbc.sql("update order_bottles set bottles = :bottles where order_id = :order")
                .param("order", order.orderId().value())
                .param("bottles", order.bottles().count())
                .update();
        return lower(List.of(order)).stream().findAny();
    }

    /// The member's oldest paid order that still has so many bottles.
    public Optional<OrderId> withAtLeast(int bottles, UUID member) {
        return jdbc.sql(
                        """
                        select order_id
                        from order_bottles
                        where member_id = :member and bottles >= :bottles
                        order by order_id
                        limit 1
                        """)
                .param("member", member)
                .param("bottles", bottles)
                .query((row, _) -> new OrderId(row.getObject("order_id", UUID.class)))
                .optional();
    }

    /// @param paidBy the customer, if the event is a payment; else absent
    record Row(OrderId orderId, @Nullable CustomerId paidBy, Bottles bottles) {

        Row and(Row other) {
            return new Row(
                    orderId,
                    other.paidBy == null ? paidBy : other.paidBy,
                    bottles.exceeds(other.bottles) ? other.bottles : bottles);
        }
    }
}
