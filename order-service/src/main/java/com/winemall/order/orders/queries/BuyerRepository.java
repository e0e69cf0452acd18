package com.winemall.order.orders.queries;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Holds;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Queries about customers for other modules, based on their orders.
@Repository
public class BuyerRepository {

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

    BuyerRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    /// Returns those of the customers who paid for an order before this time. The order must not be
    /// on hold, and the shop must have kept some of its money, counted as in [#bySpending].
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

    /// Returns those of the customers who have deleted their accounts.
    public Set<CustomerId> findDeleted(Collection<CustomerId> among) {
        return jdbc.sql(
                        "select customer_id from former_customer where customer_id = any(:ids::uuid[])")
                .param("ids", texts(among, CustomerId::value))
                .query(RecordMapper.column(CustomerId.class))
                .set();
    }

    /// Returns whether the customer's account has been blocked at any moment since this time.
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

    /// Returns what customers have paid for orders since a time, less refunds and chargebacks, with
    /// the highest amount first. Former customers are left out, and so are orders whose money had
    /// been recorded by mistake, and test payments once the shop is live.
    public List<Buyer> bySpending(Instant since, int max) {
        return spending("placed_at >= :since", "", "order by spent desc, customer_id limit :max")
                .param("since", utc(since))
                .param("max", max)
                .query(RecordMapper.of(Buyer.class))
                .list();
    }

    /// Returns what those of the customers who have bought anything have paid in all, counted as in
    /// [#bySpending].
    public List<Buyer> among(Collection<CustomerId> customers) {
        return spending("customer_id = any(:ids::uuid[])", "", "")
                .param("ids", texts(customers, CustomerId::value))
                .query(RecordMapper.of(Buyer.class))
                .list();
    }

    /// Returns a page of a ranking of all buyers. It is a read model, which lags behind [#among] by
    /// some seconds.
    public List<CustomerId> top(Ranking ranking, long offset, int max) {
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
                        order by %s desc, customer_id offset :offset limit :max
                        """
                                .formatted(key))
                .param("test", mode.get().test())
                .param("offset", offset)
                .param("max", max)
                .query(RecordMapper.column(CustomerId.class))
                .list();
    }

    /// Deletes what the read model of [#top] stores about deleted accounts.
    ///
    /// Rows that the projection is writing are left for the next call, to avoid a deadlock.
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

    /// Locks the read model of [#top] until the transaction ends, so that its projection cannot
    /// store what it read earlier. Call it before locking an order, which would otherwise stay
    /// locked while this waits for the projection.
    public void lockSpending() {
        jdbc.sql("select change_number from projection_cursor for update")
                .query(Long.class)
                .single();
    }

    /// Recalculates a customer in the read model of [#top]. Call [#lockSpending] first.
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

    /// A customer's orders that have the same holds.
    private record Purchases(CustomerId customerId, Holds holds) {}

    /// A descending order of buyers. Ties are broken by customer ID.
    public enum Ranking {
        SPENT,
        LAST_ORDER
    }

    /// @param spent the amount spent, in minor units
    /// @param orders the paid orders that were not fully refunded
    /// @param lastOrderAt when the last of them was placed
    public record Buyer(CustomerId customerId, long spent, int orders, Instant lastOrderAt) {}
}
