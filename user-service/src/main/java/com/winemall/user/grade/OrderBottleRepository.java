package com.winemall.user.grade;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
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

    /// Stores the bottles of these orders, unless fewer are stored already. The row of a deleted
    /// user gets no user id.
    ///
    /// @param orders each order once
    /// @return the users whose paid orders these are, ordered by id
    List<UUID> lower(Collection<Row> orders) {
        return jdbc.sql(
                        """
                        with stored as (
                            insert into order_bottles (order_id, customer_id, bottles, recorded_at)
                            select order_id, user_account.id, bottles, :now
                            from unnest(:orders::uuid[], :users::uuid[], :bottles::integer[])
                                as incoming (order_id, customer_id, bottles)
                            left join user_account on user_account.id = incoming.customer_id
                            order by order_id
                            on conflict (order_id) do update
                            set customer_id = coalesce(excluded.customer_id, order_bottles.customer_id),
                                bottles = least(excluded.bottles, order_bottles.bottles)
                            returning customer_id)
                        select distinct customer_id
                        from stored
                        where customer_id is not null
                        order by customer_id
                        """)
                .param("now", utc(clock.instant()))
                .param("orders", texts(orders, Row::orderId))
                .param("users", texts(orders, Row::paidBy))
                .param("bottles", texts(orders, it -> it.bottles().count()))
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// Stores the bottles of an order, also if fewer are stored.
    ///
    /// @return the user whose paid order it is
    Optional<UUID> replace(Row order) {
        jdbc.sql("update order_bottles set bottles = :bottles where order_id = :order")
                .param("order", order.orderId().value())
                .param("bottles", order.bottles().count())
                .update();
        return lower(List.of(order)).stream().findAny();
    }

    /// Moves a large paid order to its new owner.
    ///
    /// @return the former and the new owner, ordered by id; empty if there is no such order or user
    List<UUID> reassign(OrderId order, CustomerId account) {
        return jdbc.sql(
                        """
                        with former as (select customer_id from order_bottles where order_id = :order),
                        moved as (
                            update order_bottles set customer_id = user_account.id, recorded_at = :now
                            from user_account
                            where order_id = :order and customer_id <> user_account.id and user_account.id = :account
                            returning customer_id)
                        select unnest(array[former.customer_id, moved.customer_id]) from former, moved order by 1
                        """)
                .param("now", utc(clock.instant()))
                .param("order", order.value())
                .param("account", account.value())
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// The user's oldest paid order that still has so many bottles.
    public Optional<OrderId> withAtLeast(int bottles, UUID user) {
        return jdbc.sql(
                        """
                        select order_id
                        from order_bottles
                        where customer_id = :user and bottles >= :bottles
                        order by order_id
                        limit 1
                        """)
                .param("user", user)
                .param("bottles", bottles)
                .query(RecordMapper.column(OrderId.class))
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
