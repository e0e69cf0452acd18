package com.winemall.order.invoices;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.search.NameSearch;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// The table `billing_address`.
@Repository
class BillingAddressRepository {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;

    BillingAddressRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Stored> of(OrderId order) {
        return first("order_id = :id", order.value());
    }

    Optional<Stored> latestOf(CustomerId customer) {
        return first("customer_id = :id order by changed_at desc", customer.value());
    }

    private Optional<Stored> first(String condition, UUID id) {
        return jdbc.sql(
                        "select address, changed_at from billing_address join order_owner using (order_id) where %s limit 1"
                                .formatted(condition))
                .param("id", id)
                .query(RecordMapper.of(Stored.class))
                .optional();
    }

    /// The same address keeps its time, so that a retry causes no further invoice.
    void put(Order order, BillingAddress address, Instant now) {
        jdbc.sql(
                        """
                        insert into billing_address (order_id, address, search_text, changed_at)
                        values (:order, :address::jsonb, :searchText, :now)
                        on conflict (order_id) do update
                        set address = excluded.address, search_text = excluded.search_text,
                            changed_at = excluded.changed_at
                        where billing_address.address <> excluded.address
                        """)
                .param("order", order.id().value())
                .param("address", JSON.writeValueAsString(address))
                .param("searchText", NameSearch.textOf(address.company()))
                .param("now", utc(now))
                .update();
    }

    record Stored(BillingAddress address, Instant changedAt) {}
}
