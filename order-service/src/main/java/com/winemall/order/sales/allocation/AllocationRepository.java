package com.winemall.order.sales.allocation;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The lists and logs of allocations: the tables `allocation_share` and `allocation_log`.
@Repository
public class AllocationRepository {

    private static final SqlTable<Share> SHARE_TABLE =
            SqlTable.of("allocation_share", "allocation_id, customer_id", Share.class);

    /// A sequence fills `number`, and so gives the entries their order.
    private static final SqlTable<AllocationLogEntry> LOG_TABLE =
            SqlTable.of("allocation_log", "allocation_id, number", AllocationLogEntry.class);

    private static final String SHARES =
            """
            select customer_id, position, quantity, requested, requested_beyond,
                   requested_in_share, declined, removed, false as is_former_customer
            from allocation_share where allocation_id = :id
            """;
    private static final String DRAWS =
            """
            select log.number, log.action, log.customer_id, log.order_id, log.request_key,
                   log.quantity as ordered, coalesce(units_kept, log.quantity) as quantity,
                   sale_order.written_off > 0 as has_written_off,
                   sale_order.status, sale_order.has_units
            from allocation_log log
            join sale_order on sale_order.id = log.order_id and sale_id = log.allocation_id
            where log.allocation_id = :id
            """;

    private final JdbcClient jdbc;
    private final BuyerRepository buyers;

    AllocationRepository(JdbcClient jdbc, BuyerRepository buyers) {
        this.jdbc = jdbc;
        this.buyers = buyers;
    }

    public AllocationBalances balances(SaleId id) {
        var shares = jdbc.sql(SHARES).param("id", id.value()).query(SHARE_TABLE).list();
        var former = buyers.findDeleted(shares.stream().map(Share::customerId).toList());
        return new AllocationBalances(
                shares.stream()
                        .map(it -> former.contains(it.customerId()) ? it.ofFormerCustomer() : it)
                        .toList(),
                jdbc.sql(DRAWS + "order by log.number")
                        .param("id", id.value())
                        .query((row, _) -> RecordMapper.read(row, OrderRow.class).order())
                        .list());
    }

    public AllocationBalances balancesOf(SaleId id, Set<CustomerId> customers) {
        return new AllocationBalances(
                forEach(id, customers, SHARES + "and customer_id = customer", "")
                        .query(SHARE_TABLE)
                        .list(),
                forEach(id, customers, DRAWS + "and log.customer_id = customer", "order by number")
                        .query((row, _) -> RecordMapper.read(row, OrderRow.class).order())
                        .list());
    }

    public void lockShares(SaleId id, Set<CustomerId> customers) {
        forEach(
                        id,
                        new TreeSet<>(customers),
                        SHARES + "and customer_id = customer for no key update",
                        "")
                .query((_, _) -> true)
                .list();
    }

    /// Runs a query for each customer, under the alias "customer". With `offset 0`, PostgreSQL
    /// cannot turn it into a join that reads the whole list, which looks short until its statistics
    /// are updated.
    private JdbcClient.StatementSpec forEach(
            SaleId id, Set<CustomerId> customers, String query, String order) {
        return jdbc.sql(
                        """
                        select * from unnest(:customers::uuid[]) as asked (customer)
                        cross join lateral (%s offset 0) as own %s
                        """
                                .formatted(query, order))
                .param("id", id.value())
                .param("customers", texts(customers, CustomerId::value));
    }

    public void store(SaleId id, SaleEffects effects) {
        if (!effects.shares().isEmpty()) {
            SHARE_TABLE
                    .derive("allocation_id", "uuid", _ -> id)
                    .only(
                            "position",
                            "quantity",
                            "requested",
                            "requested_beyond",
                            "requested_in_share",
                            "declined",
                            "removed")
                    .store(jdbc, effects.shares().values());
        }
        if (!effects.unlisted().isEmpty()) {
            jdbc.sql(
                            """
                            delete from allocation_share
                            where allocation_id = :id and customer_id = any(:customers::uuid[])
                            """)
                    .param("id", id.value())
                    .param("customers", texts(effects.unlisted(), CustomerId::value))
                    .update();
        }
        if (!effects.log().isEmpty()) {
            LOG_TABLE.derive("allocation_id", "uuid", _ -> id).insert(jdbc, effects.log());
        }
    }

    /// Returns the allocations that have sent their offers and have the customer on their list, the
    /// newest first.
    public List<SaleId> offeredTo(CustomerId customer) {
        return jdbc.sql(
                        """
                        select distinct offer_id as id
                        from sale join allocation_share on allocation_id = sale.id
                        where customer_id = :customer and offered_at is not null
                        order by id desc
                        """)
                .param("customer", customer.value())
                .query(RecordMapper.of(SaleId.class).rename("value", "id"))
                .list();
    }

    /// Returns the units in the orders of an allocation, including ended orders whose units are not
    /// back yet.
    public int unitsInOrders(SaleId id) {
        return jdbc.sql(
                        "select coalesce(sum(quantity), 0)::integer from ("
                                + DRAWS
                                + "and (has_units or written_off > 0)) as drawn")
                .param("id", id.value())
                .query(Integer.class)
                .single();
    }

    /// Lists the log of an allocation, the newest entry first.
    public List<LoggedAction> log(SaleId id, long offset, int size) {
        return jdbc.sql(
                        """
                        select row_number() over (order by log.number) as number, log.at, log.action,
                               log.customer_id, log.quantity, log.order_id,
                               sale_order.status as order_status, log.staff
                        from allocation_log log
                        left join sale_order
                            on sale_order.id = log.order_id and sale_id = log.allocation_id
                        where log.allocation_id = :id
                        order by log.number desc
                        offset :offset limit :size
                        """)
                .param("id", id.value())
                .param("offset", offset)
                .param("size", size)
                .query(RecordMapper.of(LoggedAction.class))
                .list();
    }

    public long countLog(SaleId id) {
        return jdbc.sql("select count(*) from allocation_log where allocation_id = :id")
                .param("id", id.value())
                .query(Long.class)
                .single();
    }

    private record OrderRow(
            AllocationLogEntry.Action action,
            CustomerId customerId,
            OrderId orderId,
            int ordered,
            int quantity,
            @Nullable String requestKey,
            OrderStatus status,
            boolean hasUnits,
            boolean hasWrittenOff) {

        AllocationOrder order() {
            var state = AllocationOrder.State.of(status, hasUnits, hasWrittenOff);
            return new AllocationOrder(
                    action, customerId, orderId, ordered, quantity, requestKey, state);
        }
    }

    /// An allocation log entry, with the current status of its order.
    ///
    /// @param number the gapless sequence number, starting at 1
    /// @param at when the action occurred
    /// @param action the action type
    /// @param customerId the affected customer's ID, if any
    /// @param quantity the number of units involved
    /// @param orderId the related order's ID, if any
    /// @param orderStatus the current order status
    /// @param staff the staff member who performed the action, if any
    public record LoggedAction(
            long number,
            Instant at,
            AllocationLogEntry.Action action,
            @Nullable CustomerId customerId,
            int quantity,
            @Nullable OrderId orderId,
            @Nullable OrderStatus orderStatus,
            @Nullable String staff) {}
}
