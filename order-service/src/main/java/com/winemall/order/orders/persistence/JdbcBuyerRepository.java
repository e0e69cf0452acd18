package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.BuyerRepository;
import com.winemall.order.orders.core.order.Holds;
import com.winemall.order.orders.core.provider.PaymentMode;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcBuyerRepository implements BuyerRepository {

    /// `offset 0` keeps PostgreSQL from scanning all payments for a hash join. The arguments are a
    /// condition, and further columns to group by.
    private static final String SPENDING =
            """
            select customer_id, payment.test%2$s, sum(kept) as spent, count(*) as orders,
                   max(placed_at) as last_order_at
            from customer_order
            cross join lateral (select test, amount, refunded, method, captured_at from payment
                                where order_id = customer_order.id offset 0) as payment
            left join (select order_id, sum(amount) as amount from dispute
                       where status = 'LOST' group by order_id) as lost on lost.order_id = customer_order.id
            cross join lateral greatest(
                0, payment.amount - payment.refunded - coalesce(lost.amount, 0)) as kept
            where %1$s and kept > 0
              and customer_order.status in ('PREPARING', 'SHIPPING', 'DELIVERED', 'READY', 'COLLECTED')
              and (money_balance >= 0 or method = 'PROVIDER')
              and not exists (select from former_customer where customer_id = customer_order.customer_id)
            group by customer_id, payment.test%2$s
            """;

    private static final RecordMapper<Purchases> PURCHASES =
            RecordMapper.of(Purchases.class).flatten(Holds.class);

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;

    JdbcBuyerRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    @Override
    public Set<CustomerId> findBuyersBefore(Instant time, Collection<CustomerId> among) {
        return spending(
                        "customer_id = any(:ids::uuid[]) and captured_at < :time",
                        ", " + RecordMapper.of(Holds.class).names(),
                        "")
                .param("ids", texts(among, CustomerId::value))
                .param("time", utc(time))
                .query(PURCHASES)
                .list()
                .stream()
                .filter(it -> it.holds().inAnyStatus() == null)
                .map(Purchases::customerId)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<CustomerId> findDeleted(Collection<CustomerId> among) {
        return jdbc.sql(
                        "select customer_id from former_customer where customer_id = any(:ids::uuid[])")
                .param("ids", texts(among, CustomerId::value))
                .query((row, _) -> customer(row))
                .set();
    }

    @Override
    public boolean wasBlockedSince(CustomerId customer, Instant time) {
        return jdbc.sql(
                        """
                        select exists (select from account_block
                                       where customer_id = :id and (ended_at is null or ended_at >= :time))
                        """)
                .param("id", customer.value())
                .param("time", utc(time))
                .query(Boolean.class)
                .single();
    }

    @Override
    public List<Buyer> bySpending(Instant since, int max) {
        return spending("placed_at >= :since", "", "order by spent desc, customer_id limit :max")
                .param("since", utc(since))
                .param("max", max)
                .query(JdbcBuyerRepository::buyer)
                .list();
    }

    @Override
    public List<Buyer> among(Collection<CustomerId> customers) {
        return spending("customer_id = any(:ids::uuid[])", "", "")
                .param("ids", texts(customers, CustomerId::value))
                .query(JdbcBuyerRepository::buyer)
                .list();
    }

    @Override
    public List<CustomerId> top(Ranking ranking, int max) {
        var key =
                switch (ranking) {
                    case SPENT -> "spent";
                    case LAST_ORDER -> "last_order_at";
                };
        return jdbc.sql(
                        """
                        select customer_id from customer_spending as ranked
                        where test = :test
                          and not exists (select from former_customer where customer_id = ranked.customer_id)
                        order by %s desc, customer_id limit :max
                        """
                                .formatted(key))
                .param("test", mode.get().test())
                .param("max", max)
                .query((row, _) -> customer(row))
                .list();
    }

    /// Rows that the projection is writing are left for the next call, to avoid a deadlock.
    @Override
    public void deleteSpendingOfFormerCustomers() {
        jdbc.sql(
                        """
                        delete from customer_spending
                        where (customer_id, test) in (
                            select customer_id, test from customer_spending
                            where customer_id = any(array(select customer_id from former_customer))
                            for update skip locked)
                        """)
                .update();
    }

    @Override
    public void lockSpending() {
        jdbc.sql("select change_number from projection_cursor for update")
                .query(Long.class)
                .single();
    }

    @Override
    public void updateSpendingOf(CustomerId customer) {
        updateSpending("select unnest(:ids::uuid[]) as customer_id", List.of(customer.value()));
    }

    /// Recalculates the rows of `customer_spending` for the customers of these orders.
    void updateSpendingFor(Collection<OrderId> orders) {
        updateSpending(
                "select distinct customer_id from customer_order where id = any(array(select unnest(:ids::uuid[])))",
                orders.stream().map(OrderId::value).toList());
    }

    /// @param customers a query that selects `customer_id` by `:ids`
    private void updateSpending(String customers, List<UUID> ids) {
        jdbc.sql(
                        """
                        with changed as (%s),
                        fresh as (%s),
                        removed as (
                            delete from customer_spending
                            where customer_id = any(array(select customer_id from changed))
                              and (customer_id, test) not in (select customer_id, test from fresh))
                        insert into customer_spending as stored (customer_id, test, spent, last_order_at)
                        select customer_id, test, spent, last_order_at from fresh
                        on conflict (customer_id, test) do update
                            set spent = excluded.spent, last_order_at = excluded.last_order_at
                            where (stored.spent, stored.last_order_at) <> (excluded.spent, excluded.last_order_at)
                        """
                                .formatted(
                                        customers,
                                        SPENDING.formatted(
                                                "customer_id = any(array(select customer_id from changed))",
                                                "")))
                .param("ids", texts(ids, id -> id))
                .update();
    }

    private JdbcClient.StatementSpec spending(String condition, String groups, String order) {
        return jdbc.sql(SPENDING.formatted(condition + " and payment.test = :test", groups) + order)
                .param("test", mode.get().test());
    }

    private static Buyer buyer(ResultSet row, int number) throws SQLException {
        return new Buyer(
                customer(row),
                row.getLong("spent"),
                row.getInt("orders"),
                instant(row, "last_order_at"));
    }

    private static CustomerId customer(ResultSet row) throws SQLException {
        return new CustomerId(row.getObject("customer_id", UUID.class));
    }

    /// A customer's orders that have the same holds.
    private record Purchases(CustomerId customerId, Holds holds) {}
}
