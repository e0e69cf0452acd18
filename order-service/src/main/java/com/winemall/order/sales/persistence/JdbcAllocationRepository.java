package com.winemall.order.sales.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTable.column;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.BuyerRepository;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.sales.AllocationRepository;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables `allocation_share` and `allocation_log`.
@Repository
class JdbcAllocationRepository implements AllocationRepository {

    private static final String SHARES =
            """
            select customer_id, position, quantity, requested, declined, removed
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

    JdbcAllocationRepository(JdbcClient jdbc, BuyerRepository buyers) {
        this.jdbc = jdbc;
        this.buyers = buyers;
    }

    AllocationBalances balances(SaleId id) {
        var shares =
                jdbc.sql(SHARES)
                        .param("id", id.value())
                        .query(JdbcAllocationRepository::share)
                        .list();
        var former = buyers.findDeleted(shares.stream().map(Share::customerId).toList());
        return new AllocationBalances(
                shares.stream()
                        .map(it -> former.contains(it.customerId()) ? it.ofFormerCustomer() : it)
                        .toList(),
                jdbc.sql(DRAWS + "order by log.number")
                        .param("id", id.value())
                        .query(JdbcAllocationRepository::draw)
                        .list());
    }

    AllocationBalances balancesOf(SaleId id, Set<CustomerId> customers) {
        return new AllocationBalances(
                forEach(id, customers, SHARES + "and customer_id = customer", "")
                        .query(JdbcAllocationRepository::share)
                        .list(),
                forEach(id, customers, DRAWS + "and log.customer_id = customer", "order by number")
                        .query(JdbcAllocationRepository::draw)
                        .list());
    }

    void lockShares(SaleId id, Set<CustomerId> customers) {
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

    void store(SaleId id, SaleEffects effects) {
        if (!effects.shares().isEmpty()) {
            sharesOf(id).store(jdbc, effects.shares().values());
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
            var log = logOf(id);
            jdbc.sql(log.insert()).params(log.parameters(effects.log())).update();
        }
    }

    private static SqlTable<Share> sharesOf(SaleId id) {
        return new SqlTable<>(
                "allocation_share",
                "allocation_id, customer_id",
                List.of(
                        column("allocation_id", "uuid", _ -> id),
                        column("customer_id", "uuid", Share::customerId),
                        column("position", "integer", Share::position),
                        column("quantity", "integer", Share::quantity),
                        column("requested", "integer", Share::requested),
                        column("declined", "boolean", Share::declined),
                        column("removed", "boolean", Share::removed)));
    }

    /// A sequence gives the entries their order.
    private static SqlTable<AllocationLogEntry> logOf(SaleId id) {
        return new SqlTable<>(
                "allocation_log",
                "allocation_id, number",
                List.of(
                        column("allocation_id", "uuid", _ -> id),
                        column("at", "timestamptz", AllocationLogEntry::at),
                        column("action", "text", AllocationLogEntry::action),
                        column("customer_id", "uuid", AllocationLogEntry::customerId),
                        column("quantity", "integer", AllocationLogEntry::quantity),
                        column("order_id", "uuid", AllocationLogEntry::orderId),
                        column("request_key", "text", AllocationLogEntry::requestKey),
                        column("staff", "text", AllocationLogEntry::staff)));
    }

    @Override
    public List<SaleId> offeredTo(CustomerId customer) {
        return jdbc.sql(
                        """
                        select distinct offer_id as id
                        from sale join allocation_share on allocation_id = sale.id
                        where customer_id = :customer and offered_at is not null
                        order by id desc
                        """)
                .param("customer", customer.value())
                .query((row, _) -> new SaleId(row.getObject("id", UUID.class)))
                .list();
    }

    @Override
    public int unitsInOrders(SaleId id) {
        return jdbc.sql(
                        "select coalesce(sum(quantity), 0)::integer from ("
                                + DRAWS
                                + "and (has_units or written_off > 0)) as drawn")
                .param("id", id.value())
                .query(Integer.class)
                .single();
    }

    @Override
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

    @Override
    public long countLog(SaleId id) {
        return jdbc.sql("select count(*) from allocation_log where allocation_id = :id")
                .param("id", id.value())
                .query(Long.class)
                .single();
    }

    private static Share share(ResultSet row, int number) throws SQLException {
        return new Share(
                customer(row),
                row.getInt("position"),
                row.getInt("quantity"),
                row.getInt("requested"),
                row.getBoolean("declined"),
                row.getBoolean("removed"),
                false);
    }

    private static AllocationOrder draw(ResultSet row, int number) throws SQLException {
        return new AllocationOrder(
                AllocationLogEntry.Action.valueOf(row.getString("action")),
                customer(row),
                new OrderId(row.getObject("order_id", UUID.class)),
                row.getInt("ordered"),
                row.getInt("quantity"),
                row.getString("request_key"),
                AllocationOrder.State.of(
                        OrderStatus.valueOf(row.getString("status")),
                        row.getBoolean("has_units"),
                        row.getBoolean("has_written_off")));
    }

    private static CustomerId customer(ResultSet row) throws SQLException {
        return new CustomerId(row.getObject("customer_id", UUID.class));
    }
}
