package com.winemall.order.orders.limits;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.core.order.Order;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Counts customers' unpaid orders, for the order limits.
@Repository
public class UnpaidOrderRepository implements RetentionPolicyProvider {

    /// Longer than the longest pause that a merchant can set, plus the time to pay.
    private static final Duration NETWORK_RETENTION = Duration.ofDays(8);

    /// This many cancellations within a minute of ordering are taken for corrected mistakes.
    /// Further ones count as lapsed, or ordering and cancelling in a loop would hold the stock for
    /// ever.
    private static final int QUICK_CANCELLATIONS_FREE = 3;

    private static final String UNPAID =
            "status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING')";
    private static final String OF_CUSTOMERS =
            "customer_order where customer_id = any(:holders::uuid[]) and ";

    private static final RecordMapper<CountedRow> COUNTED_ROW = RecordMapper.of(CountedRow.class);

    private final JdbcClient jdbc;

    UnpaidOrderRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Locks these customers until the end of the transaction, so that each of them places one
    /// order at a time, on all instances.
    public void lock(Set<CustomerId> customers) {
        lock(texts(customers, CustomerId::value));
    }

    /// Like [#lock], for the unconfirmed customers of these client networks.
    public void lockNetworks(Set<String> networks) {
        lock(texts(networks, network -> network));
    }

    private void lock(@Nullable String[] holders) {
        jdbc.sql(
                        """
                        select pg_advisory_xact_lock(lock)
                        from (select hashtextextended(holder, 7302) as lock
                              from unnest(:holders::text[]) as holder
                              order by lock) as locks
                        """)
                .param("holders", holders)
                .query((_, _) -> true)
                .list();
    }

    /// This query is separate from the one that takes the lock, so that it sees what the previous
    /// holder of the lock has committed.
    ///
    /// @param lapsedMax how many orders may end unpaid
    /// @param since the cut-off time; orders that ended unpaid earlier are ignored
    /// @return customers without such orders are left out
    Map<CustomerId, Unpaid> of(Set<CustomerId> customers, int lapsedMax, Instant since) {
        return count("customer_id", OF_CUSTOMERS + "sale_id is null", customers, lapsedMax, since)
                .entrySet()
                .stream()
                .collect(
                        Collectors.toMap(
                                it -> new CustomerId(UUID.fromString(it.getKey())),
                                Map.Entry::getValue));
    }

    /// Like [#of], but counts only the orders that were to be paid at pick-up or by transfer,
    /// including those of sales.
    Unpaid withOfflinePayment(CustomerId customer, int lapsedMax, Instant since) {
        return count(
                        "customer_id",
                        OF_CUSTOMERS + "offline_payment is not null",
                        Set.of(customer),
                        lapsedMax,
                        since)
                .getOrDefault(customer.toString(), Unpaid.NOTHING);
    }

    /// Like [#of], for all unconfirmed customers of a client network together.
    Unpaid ofNetwork(String network, int lapsedMax, Instant since) {
        var orders =
                "order_network join customer_order on id = order_id where network = any(:holders::text[])";
        return count("network", orders, Set.of(network), lapsedMax, since)
                .getOrDefault(network, Unpaid.NOTHING);
    }

    /// @param holder the column by which orders are counted together
    /// @param orders the `from` and `where` clauses, which select the orders of `:holders`
    private Map<String, Unpaid> count(
            String holder, String orders, Set<?> holders, int lapsedMax, Instant since) {
        return jdbc
                .sql(
                        """
                        with counted as (
                            select %s as holder, updated_at, lines,
                                   %s as unpaid,
                                   updated_at > :since and reinstated_as is null
                                   and (status = 'TIMEOUT'
                                        or status = 'CANCELLED' and reason = 'AMOUNT_MISMATCH'
                                        or status = 'CANCELLED'
                                           and reason = 'CUSTOMER_REQUEST'
                                           and not exists (select 1
                                                           from payment
                                                           where order_id = customer_order.id
                                                             and captured_at is not null)) as ended_unpaid,
                                   status = 'CANCELLED'
                                   and (payment_due_at is null
                                        or updated_at <= customer_order.placed_at + interval '1 minute') as quick
                            from %s),
                        numbered as (
                            select holder, updated_at, lines, unpaid,
                                   ended_unpaid and (not quick or :free < row_number() over (
                                       partition by holder, ended_unpaid, quick order by updated_at)) as lapsed
                            from counted
                            where unpaid or ended_unpaid)
                        select holder::text,
                               coalesce(jsonb_agg(jsonb_build_object('productId', line -> 'productId',
                                                                     'quantity', line -> 'quantity'))
                                            filter (where line is not null), '[]') as lines,
                               (array_agg(updated_at order by updated_at desc)
                                    filter (where lapsed))[:lapsedMax] as lapsed_at
                        from numbered
                        left join jsonb_array_elements(lines) as line on unpaid
                        group by holder
                        """
                                .formatted(holder, UNPAID, orders))
                .param("holders", texts(holders, it -> it))
                .param("lapsedMax", lapsedMax)
                .param("free", QUICK_CANCELLATIONS_FREE)
                .param("since", utc(since))
                .query(COUNTED_ROW)
                .list()
                .stream()
                .collect(Collectors.toMap(CountedRow::holder, CountedRow::unpaid));
    }

    /// Returns the promo code of each unpaid order in [#ofNetwork] that has one.
    public List<PromoCode> unpaidPromoCodesOfNetwork(String network) {
        return jdbc.sql(
                        """
                        select promo_code from order_network join customer_order on id = order_id
                        where network = ? and promo_code is not null and
                        """
                                + UNPAID)
                .param(network)
                .query(RecordMapper.column(PromoCode.class))
                .list();
    }

    /// Records that unconfirmed customers have placed these orders from a client network.
    public void addToNetwork(String network, List<Order> orders) {
        jdbc.sql(
                        """
                        insert into order_network (order_id, placed_at, network)
                        select id, placed_at, :network
                        from unnest(:ids::uuid[], :times::timestamptz[]) as placed (id, placed_at)
                        """)
                .param("network", network)
                .param("ids", texts(orders, Order::id))
                .param("times", texts(orders, it -> it.placement().at()))
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "order_network", "placed_at < :before", NETWORK_RETENTION));
    }

    /// @return the units in the waiting and undecided backorders of these customers
    public Map<CustomerAndProduct, Integer> backorderedBy(Set<CustomerId> customers) {
        if (customers.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .sql(
                        """
                        select customer_id, (line ->> 'productId')::uuid as product_id,
                               sum((line ->> 'quantity')::integer) as units
                        from customer_order
                        cross join jsonb_array_elements(lines) as line
                        where customer_id = any(:customers::uuid[])
                          and status in ('PENDING', 'BACKORDERED')
                          and when_out_of_stock = 'BACKORDER'
                          and sale_id is null
                        group by customer_id, product_id
                        """)
                .param("customers", texts(customers, CustomerId::value))
                .query((row, _) ->
                        Map.entry(
                                RecordMapper.read(row, CustomerAndProduct.class),
                                row.getInt("units")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// @param units the units in pending, backordered or payable orders
    /// @param lapsedAt when the first of the last `lapsedMax` unpaid orders ended; absent if there
    ///   were fewer
    record Unpaid(UnpaidUnits units, @Nullable Instant lapsedAt) {

        static final Unpaid NOTHING = new Unpaid(UnpaidUnits.NONE, null);
    }

    /// @param lines the lines of all unpaid orders
    private record CountedRow(String holder, List<OrderLine> lines, @Nullable Instant lapsedAt) {

        Unpaid unpaid() {
            var units =
                    lines.stream()
                            .collect(
                                    Collectors.toMap(
                                            OrderLine::productId,
                                            OrderLine::quantity,
                                            Integer::sum));
            return new Unpaid(new UnpaidUnits(units), lapsedAt);
        }
    }

    public record CustomerAndProduct(CustomerId customerId, ProductId productId) {}
}
