package com.winemall.order.orders.persistence;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.Buyers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcBuyers implements Buyers {

    private static final String IS_PAID =
            "customer_order.status in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')";

    private final JdbcClient jdbc;

    JdbcBuyers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Set<CustomerId> whoBoughtBefore(Instant time, Collection<CustomerId> among) {
        return jdbc.sql(
                        """
                        select distinct customer_id from customer_order
                        where customer_id = any(:ids::uuid[]) and placed_at < :time
                          and %s and refunded is not true and hold is null
                        """
                                .formatted(IS_PAID))
                .param("ids", texts(among, CustomerId::value))
                .param("time", utc(time))
                .query((row, _) -> customer(row))
                .set();
    }

    @Override
    public Set<CustomerId> whoLeft(Collection<CustomerId> among) {
        return jdbc.sql(
                        "select customer_id from former_customer where customer_id = any(:ids::uuid[])")
                .param("ids", texts(among, CustomerId::value))
                .query((row, _) -> customer(row))
                .set();
    }

    @Override
    public List<Buyer> bySpending(Instant since, int max) {
        return jdbc.sql(
                        """
                        select customer_id, sum(payment.amount - payment.refunded) as spent
                        from customer_order join payment on payment.order_id = customer_order.id
                        where placed_at >= :since and %s
                          and customer_id not in (select customer_id from former_customer)
                        group by customer_id
                        having sum(payment.amount - payment.refunded) > 0
                        order by spent desc, customer_id
                        limit :max
                        """
                                .formatted(IS_PAID))
                .param("since", utc(since))
                .param("max", max)
                .query((row, _) -> new Buyer(customer(row), row.getLong("spent")))
                .list();
    }

    private static CustomerId customer(ResultSet row) throws SQLException {
        return new CustomerId(row.getObject("customer_id", UUID.class));
    }
}
