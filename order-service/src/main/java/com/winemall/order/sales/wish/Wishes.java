package com.winemall.order.sales.wish;

import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.starter.jdbc.Rows;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `wish`. Wishes of former customers are left out.
@Repository
class Wishes {

    private static final String OF_EVENT =
            """
            select id, event_id, customer_id, quantity, wished_at, granted, order_id
            from wish
            where event_id = :event
              and not exists (select
                              from former_customer
                              where former_customer.customer_id = wish.customer_id)
            """;

    private final JdbcClient jdbc;

    Wishes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Whether the customer has an order of the event that has not ended.
    boolean canWish(EventId event, CustomerId customer) {
        return jdbc.sql(
                        """
                        select exists (
                            select
                            from customer_order
                            where event_id = :event
                              and customer_id = :customer
                              and status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED'))
                        """)
                .param("event", event.value())
                .param("customer", customer.value())
                .query(Boolean.class)
                .single();
    }

    /// A second wish changes the quantity of the first one, which keeps its place.
    ///
    /// @return false if the first one was granted
    boolean put(Wish wish) {
        int changed =
                jdbc.sql(
                                """
                                insert into wish (id, event_id, customer_id, quantity, wished_at)
                                values (:id, :event, :customer, :quantity, :at)
                                on conflict on constraint wish_once_per_customer do update
                                set quantity = excluded.quantity
                                where wish.order_id is null
                                """)
                        .param("id", wish.id())
                        .param("event", wish.eventId().value())
                        .param("customer", wish.customerId().value())
                        .param("quantity", wish.quantity())
                        .param("at", Rows.utc(wish.wishedAt()))
                        .update();
        return changed > 0;
    }

    /// Removes a wish that is not granted.
    void remove(EventId event, CustomerId customer) {
        jdbc.sql(
                        """
                        delete from wish
                        where event_id = :event and customer_id = :customer and order_id is null
                        """)
                .param("event", event.value())
                .param("customer", customer.value())
                .update();
    }

    Optional<Wish> find(EventId event, CustomerId customer) {
        return jdbc.sql(OF_EVENT + "and customer_id = :customer")
                .param("event", event.value())
                .param("customer", customer.value())
                .query(Wish.class)
                .optional();
    }

    /// Those that are not granted first, in the order in which they were made.
    ///
    /// @param after id of the wish before the first one; null for the start
    List<Wish> page(EventId event, @Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        OF_EVENT
                                + """
                                  and (:after::uuid is null
                                       or (order_id is not null, id)
                                              > (select order_id is not null, id
                                                 from wish
                                                 where id = :after::uuid))
                                order by order_id is not null, id
                                offset :offset
                                limit :size
                                """)
                .param("event", event.value())
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query(new SimplePropertyRowMapper<>(Wish.class))
                .list();
    }

    long count(EventId event) {
        return jdbc.sql("select count(*) from (" + OF_EVENT + ") as wishes")
                .param("event", event.value())
                .query(Long.class)
                .single();
    }

    Optional<Wish> lock(EventId event, UUID id) {
        return jdbc.sql(OF_EVENT + "and id = :id for update")
                .param("event", event.value())
                .param("id", id)
                .query(Wish.class)
                .optional();
    }

    /// Locks the oldest wishes that [WishRound] has not considered, of customers who still have an
    /// order of the event.
    List<Wish> lockNext(EventId event, int max) {
        return jdbc.sql(
                        OF_EVENT
                                + """
                                and order_id is null
                                and not considered
                                and exists (select
                                            from customer_order
                                            where customer_order.event_id = wish.event_id
                                              and customer_order.customer_id = wish.customer_id
                                              and status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED'))
                                order by id
                                limit :max
                                for update
                                """)
                .param("event", event.value())
                .param("max", max)
                .query(new SimplePropertyRowMapper<>(Wish.class))
                .list();
    }

    /// A wish has one turn. If its order is refused, only staff grant it again.
    void considered(List<Wish> wishes) {
        jdbc.sql("update wish set considered = true where id = any(:ids::uuid[])")
                .param("ids", texts(wishes, Wish::id))
                .update();
    }

    /// The units of an ended order are free once its saga has ended, which clears `due_at`.
    Left leftOf(EventId event) {
        return jdbc.sql(
                        """
                        select (quantity - taken
                                - (select coalesce(sum(wish.granted), 0)
                                   from wish
                                   join customer_order on customer_order.id = wish.order_id
                                   where wish.event_id = :event
                                     and (status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                                          or due_at is not null)))::integer as free,
                               exists (select
                                       from customer_order
                                       where event_id = :event
                                         and (status in ('PENDING', 'NOTPAYED', 'PAYING')
                                              or status in ('TIMEOUT', 'CANCELLED')
                                                 and due_at is not null)) as may_grow
                        from pool
                        where pool_id = :event
                        """)
                .param("event", event.value())
                .query(Left.class)
                .single();
    }

    /// @param free units of an ended event that no order has
    /// @param mayGrow whether orders are unpaid, or are giving their units back
    record Left(int free, boolean mayGrow) {}

    void grant(UUID id, int units, OrderId order) {
        jdbc.sql("update wish set granted = :granted, order_id = :order where id = :id")
                .param("granted", units)
                .param("order", order.value())
                .param("id", id)
                .update();
    }

    /// Staff can grant the wishes again that these orders were for.
    void reopen(Collection<OrderId> orders) {
        jdbc.sql(
                        """
                        update wish
                        set granted = null, order_id = null
                        where order_id = any(:orders::uuid[])
                        """)
                .param("orders", texts(orders, OrderId::value))
                .update();
    }
}
