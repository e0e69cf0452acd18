package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The orders of guests, and those that accounts have declined.
@Repository
class GuestOrderRepository {

    private final JdbcClient jdbc;

    GuestOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the guest's orders, including those whose claim is not final.
    Set<OrderId> placedBy(CustomerId guest) {
        return ids(
                jdbc.sql(
                                "select id from customer_order where customer_id = :guest or claimed_from = :guest")
                        .param("guest", guest.value()));
    }

    Set<CustomerId> claimantsOf(CustomerId guest) {
        return jdbc.sql("select customer_id from customer_order where claimed_from = ?")
                .param(guest.value())
                .query(RecordMapper.column(CustomerId.class))
                .set();
    }

    /// Returns the newest orders of these guests that the account has not declined. An order that
    /// ended unpaid is of no use to anyone, and is left out.
    Set<OrderId> offeredTo(CustomerId account, List<CustomerId> guests, int max) {
        return ids(
                jdbc.sql(
                                """
                                select id from customer_order
                                where customer_id = any(:guests::uuid[])
                                  and (status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                                       or exists (select from payment
                                                  where order_id = id and captured_at is not null))
                                  and not exists (select from declined_guest_order
                                                  where customer_id = :account and order_id = id)
                                order by id desc
                                limit :max
                                """)
                        .param("guests", texts(guests, CustomerId::value))
                        .param("account", account.value())
                        .param("max", max));
    }

    void decline(CustomerId account, OrderId order) {
        jdbc.sql(
                        "insert into declined_guest_order (customer_id, order_id) values (?, ?) on conflict do nothing")
                .params(account.value(), order.value())
                .update();
    }

    Set<UUID> customersWithOrders(Set<UUID> among) {
        return jdbc.sql(
                        """
                        select wanted.id from unnest(:ids::uuid[]) as wanted (id)
                        where exists (select from customer_order where customer_id = wanted.id)
                           or exists (select from customer_order
                                      where claimed_from = wanted.id and status in ('PREPARING', 'READY'))
                        """)
                .param("ids", texts(among, id -> id))
                .query(RecordMapper.column(UUID.class))
                .set();
    }

    private static Set<OrderId> ids(JdbcClient.StatementSpec query) {
        return query.query((row, _) -> new OrderId(row.getObject("id", UUID.class))).set();
    }
}
