package com.winemall.order.orders.queries;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.queries.SavedChoices.RecentAddress;
import com.winemall.order.orders.storage.OrderRowMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Derives saved choices from the orders. The shop keeps no separate address book, which it would
/// also have to export and delete.
@Repository
public class SavedChoicesRepository {

    private static final int ORDERS_MAX = 100;
    private static final int ADDRESSES_MAX = 10;

    private final JdbcClient jdbc;

    SavedChoicesRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns an entry for each customer, with one query for all.
    ///
    /// @param names returns a customer's name
    public Map<CustomerId, SavedChoices> ofAll(
            Set<CustomerId> customers, Function<CustomerId, String> names) {
        if (customers.isEmpty()) {
            return Map.of();
        }
        Map<CustomerId, History> histories = new HashMap<>();
        customers.forEach(customer -> histories.put(customer, new History(names.apply(customer))));
        jdbc.sql(
                        """
                        select customer, id, fulfilment, confirmed_age,
                               offline_payment ->> 'method' as method,
                               status = 'PENDING'
                                   or (status = 'NOTPAYED' and offline_payment is null) as is_unpaid,
                               case when not exists (select 1 from hidden_address where order_id = id)
                                    then fulfilment ->> 'address'
                               end as offered_address
                        from unnest(:customers::uuid[]) as wanted (customer)
                        cross join lateral (
                            select id, status, fulfilment, confirmed_age, offline_payment
                            from customer_order
                            where customer_id = customer
                            order by id desc
                            limit :each
                        ) as recent
                        order by id desc
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .param("each", ORDERS_MAX)
                .query(row -> {
                    var customer = new CustomerId(row.getObject("customer", UUID.class));
                    Objects.requireNonNull(histories.get(customer)).addOlder(row);
                });
        return histories.entrySet().stream()
                .collect(
                        Collectors.toUnmodifiableMap(
                                Map.Entry::getKey, it -> it.getValue().choices()));
    }

    /// The foreign key locks each order, and all transactions lock orders in the order of their
    /// ids. An existing mark is ignored, so that both requests of a double click succeed.
    ///
    /// Stops offering the address of this order. The orders themselves keep it.
    ///
    /// @return false if the customer has no such order with an address
    public boolean hideAddress(CustomerId customer, OrderId order) {
        return jdbc.sql(
                        """
                        with same as (
                            select id
                            from customer_order
                            where customer_id = :customer
                              and fulfilment ->> 'address' = (
                                  select fulfilment ->> 'address'
                                  from customer_order
                                  where id = :order and customer_id = :customer)
                        ), hidden as (
                            insert into hidden_address (order_id)
                            select id from same order by id
                            on conflict do nothing
                        )
                        select exists (select 1 from same)
                        """)
                .param("customer", customer.value())
                .param("order", order.value())
                .query(Boolean.class)
                .single();
    }

    /// Collects one customer's choices, from the newest order to the oldest.
    private static final class History {

        /// Keyed by the address's JSON, so that a repeated address is not parsed again.
        private final Map<String, RecentAddress> addresses = new LinkedHashMap<>();

        private final String customerName;

        private @Nullable Fulfilment fulfilment;
        private @Nullable PaymentMethod method;
        private int confirmedAge;
        private @Nullable OrderId unpaid;

        History(String customerName) {
            this.customerName = customerName;
        }

        void addOlder(ResultSet row) throws SQLException {
            var id = new OrderId(row.getObject("id", UUID.class));
            confirmedAge = Math.max(confirmedAge, row.getInt("confirmed_age"));
            if (unpaid == null && row.getBoolean("is_unpaid")) {
                unpaid = id;
            }
            if (fulfilment == null) {
                fulfilment = OrderRowMapper.fulfilment(row);
                var name = row.getString("method");
                method = fulfilment == null || name == null ? null : PaymentMethod.valueOf(name);
            }
            var json = row.getString("offered_address");
            if (json != null && addresses.size() < ADDRESSES_MAX && !addresses.containsKey(json)) {
                var delivery = Objects.requireNonNull(OrderRowMapper.fulfilment(row));
                var address = Objects.requireNonNull(delivery.address());
                boolean isOwn = RecipientRules.isCustomer(address.recipient(), customerName);
                addresses.put(json, new RecentAddress(id, address, delivery.note(), isOwn));
            }
        }

        SavedChoices choices() {
            return new SavedChoices(
                    fulfilment == null ? null : fulfilment.type(),
                    fulfilment == null ? null : fulfilment.storeId(),
                    method,
                    confirmedAge == 0 ? null : confirmedAge,
                    unpaid,
                    List.copyOf(addresses.values()));
        }
    }

    public SavedChoices of(CustomerId customer, String name) {
        return Objects.requireNonNull(ofAll(Set.of(customer), _ -> name).get(customer));
    }
}
