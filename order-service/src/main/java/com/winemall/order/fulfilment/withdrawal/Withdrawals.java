package com.winemall.order.fulfilment.withdrawal;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.fulfilment.withdrawal.Withdrawal.Status;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `withdrawal`. Its rows change only while their order is locked.
@Repository
class Withdrawals {

    private static final String COLUMNS =
            "id, order_id, product_id, name, quantity, status, requested_at, settled_at";

    private final JdbcClient jdbc;

    Withdrawals(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void insert(Withdrawal withdrawal) {
        jdbc.sql(
                        """
                        insert into withdrawal (
                            id, order_id, product_id, name, quantity, status, requested_at)
                        values (:id, :order, :product, :name, :quantity, :status, :at)
                        """)
                .param("id", withdrawal.id())
                .param("order", withdrawal.orderId().value())
                .param("product", withdrawal.productId().value())
                .param("name", withdrawal.name())
                .param("quantity", withdrawal.quantity())
                .param("status", withdrawal.status().name())
                .param("at", utc(withdrawal.requestedAt()))
                .update();
    }

    void settle(UUID id, Status status, Instant now) {
        jdbc.sql("update withdrawal set status = :status, settled_at = :now where id = :id")
                .param("id", id)
                .param("status", status.name())
                .param("now", utc(now))
                .update();
    }

    Optional<Withdrawal> find(UUID id) {
        return jdbc.sql("select " + COLUMNS + " from withdrawal where id = :id")
                .param("id", id)
                .query(new SimplePropertyRowMapper<>(Withdrawal.class))
                .optional();
    }

    /// Returns the withdrawals of an order, the oldest first.
    List<Withdrawal> of(OrderId order) {
        return jdbc.sql(
                        "select "
                                + COLUMNS
                                + " from withdrawal where order_id = :order order by id")
                .param("order", order.value())
                .query(new SimplePropertyRowMapper<>(Withdrawal.class))
                .list();
    }

    /// Lists the withdrawals of all customers that have this status, the oldest first.
    PageOf<Withdrawal> page(Status status, Paging paging) {
        var content =
                jdbc.sql(
                                """
                                select %s
                                from withdrawal
                                where status = :status
                                  and (cast(:after as uuid) is null or id > :after)
                                order by id
                                limit :limit offset :offset
                                """
                                        .formatted(COLUMNS))
                        .param("status", status.name())
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(new SimplePropertyRowMapper<>(Withdrawal.class))
                        .list();
        long total =
                jdbc.sql("select count(*) from withdrawal where status = :status")
                        .param("status", status.name())
                        .query(Long.class)
                        .single();
        return PageOf.of(content, paging, total);
    }
}
