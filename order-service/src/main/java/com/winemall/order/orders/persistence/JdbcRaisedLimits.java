package com.winemall.order.orders.persistence;

import static com.winemall.starter.jdbc.Rows.utc;
import static com.winemall.starter.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.RaisedLimits;
import java.util.Collection;
import java.util.Optional;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `unpaid_limit`.
@Repository
class JdbcRaisedLimits implements RaisedLimits {

    private final JdbcClient jdbc;

    JdbcRaisedLimits(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<RaisedLimit> of(CustomerId customer) {
        return jdbc.sql(
                        "select bottles_max, set_by, set_at from unpaid_limit where customer_id = :id")
                .param("id", customer.value())
                .query(new SimplePropertyRowMapper<>(RaisedLimit.class))
                .optional();
    }

    @Override
    public void set(CustomerId customer, RaisedLimit limit) {
        jdbc.sql(
                        """
                        insert into unpaid_limit (customer_id, bottles_max, set_by, set_at)
                        values (:id, :max, :by, :at)
                        on conflict (customer_id) do update
                        set bottles_max = excluded.bottles_max, set_by = excluded.set_by, set_at = excluded.set_at
                        """)
                .param("id", customer.value())
                .param("max", limit.bottlesMax())
                .param("by", limit.setBy())
                .param("at", utc(limit.setAt()))
                .update();
    }

    @Override
    public void remove(Collection<CustomerId> customers) {
        jdbc.sql("delete from unpaid_limit where customer_id = any(:ids::uuid[])")
                .param("ids", texts(customers, CustomerId::value))
                .update();
    }
}
