package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.UnpaidOrderRepository;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcUnpaidOrderRepository implements UnpaidOrderRepository {

    private final JdbcClient jdbc;

    JdbcUnpaidOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void lock(Set<CustomerId> customers) {
        jdbc.sql(
                        """
                        select pg_advisory_xact_lock(lock)
                        from (select hashtextextended(customer, 7302) as lock
                              from unnest(:customers::text[]) as customer
                              order by lock) as locks
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query((_, _) -> true)
                .list();
    }

    /// This query is separate from the one that takes the lock, so that it sees what the previous
    /// holder of the lock has committed.
    @Override
    public Map<CustomerId, Unpaid> of(Set<CustomerId> customers, int lapsedMax, Instant since) {
        return count("sale_id is null", customers, lapsedMax, since);
    }

    @Override
    public Unpaid withOfflinePayment(CustomerId customer, int lapsedMax, Instant since) {
        return count("offline_payment is not null", Set.of(customer), lapsedMax, since)
                .getOrDefault(customer, Unpaid.NOTHING);
    }

    private Map<CustomerId, Unpaid> count(
            String condition, Set<CustomerId> customers, int lapsedMax, Instant since) {
        return jdbc
                .sql(
                        """
                        with counted as (
                            select customer_id, updated_at,
                                   (select sum((line ->> 'quantity')::integer * coalesce(pack_size.bottles, 1))
                                    from jsonb_array_elements(lines) as line
                                    left join pack_size on product_id = (line ->> 'productId')::uuid) as bottles,
                                   status in ('PENDING', 'NOTPAYED', 'PAYING') as unpaid,
                                   updated_at > :since and reinstated_as is null
                                   and (status = 'TIMEOUT'
                                        -- Orders cancelled within a minute do not count.
                                        or status = 'CANCELLED'
                                           and reason = 'CUSTOMER_REQUEST'
                                           and payment_due_at is not null
                                           and updated_at > placed_at + interval '1 minute'
                                           and not exists (select 1
                                                           from payment
                                                           where order_id = customer_order.id
                                                             and captured_at is not null)) as lapsed
                            from customer_order
                            where customer_id = any(:customers::uuid[]) and %s)
                        select customer_id,
                               coalesce(sum(bottles) filter (where unpaid), 0) as bottles,
                               (array_agg(updated_at order by updated_at desc)
                                    filter (where lapsed))[:lapsedMax] as lapsed_at
                        from counted
                        where unpaid or lapsed
                        group by customer_id
                        """
                                .formatted(condition))
                .param("customers", texts(customers, CustomerId::value))
                .param("lapsedMax", lapsedMax)
                .param("since", utc(since))
                .query((row, _) ->
                        Map.entry(
                                new CustomerId(row.getObject("customer_id", UUID.class)),
                                new Unpaid(
                                        new Bottles(row.getInt("bottles")),
                                        instantOrNull(row, "lapsed_at"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public Map<CustomerAndProduct, Integer> backorderedBy(Set<CustomerId> customers) {
        if (customers.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(
                        """
                        select customer_id, line ->> 'productId' as product,
                               sum((line ->> 'quantity')::integer) as units
                        from customer_order
                        cross join jsonb_array_elements(lines) as line
                        where customer_id = any(:customers::uuid[])
                          and status in ('PENDING', 'BACKORDERED')
                          and when_out_of_stock = 'BACKORDER'
                          and sale_id is null
                        group by customer_id, product
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query((row, _) ->
                        Map.entry(
                                new CustomerAndProduct(
                                        new CustomerId(row.getObject("customer_id", UUID.class)),
                                        new ProductId(UUID.fromString(row.getString("product")))),
                                row.getInt("units")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
