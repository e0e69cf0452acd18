package com.winemall.order.orders.withdrawals;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.web.Paging;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stored withdrawals. These queries do not lock the orders.
@Repository
public class WithdrawalRepository implements OrderChildRepository<Withdrawal> {

    private static final SqlTable<Withdrawal> TABLE =
            SqlTable.of("withdrawal", "id", Withdrawal.class);

    private static final String SELECT = TABLE.select();
    private static final String DISPATCHED =
            """
            exists (select from customer_order
                    where customer_order.id = withdrawal.order_id
                      and customer_order.status in ('SHIPPING', 'DELIVERED', 'COLLECTED'))
            """;

    private final JdbcClient jdbc;

    WithdrawalRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the withdrawals in the order in which they were requested.
    @Override
    public List<Withdrawal> of(Set<OrderId> orders) {
        return jdbc.sql(SELECT + "where order_id = any(:ids::uuid[]) order by requested_at, id")
                .param("ids", texts(orders, OrderId::value))
                .query(TABLE)
                .list();
    }

    @Override
    public void store(List<Withdrawal> rows) {
        TABLE.store(jdbc, rows);
    }

    public Optional<Withdrawal> find(UUID id) {
        return jdbc.sql(SELECT + "where id = :id").param("id", id).query(TABLE).optional();
    }

    /// Returns the lines in the order in which they were requested.
    List<Withdrawal> ofReturns(List<UUID> returnIds) {
        return jdbc.sql(SELECT + "where return_id = any(:ids::uuid[]) order by requested_at, id")
                .param("ids", texts(returnIds, id -> id))
                .query(TABLE)
                .list();
    }

    /// Lists the IDs of the returns that await bottles, the oldest first.
    List<UUID> openReturns(@Nullable Boolean dispatched, Paging paging) {
        return jdbc.sql(
                        "select distinct return_id from withdrawal "
                                + where(new Filter(null, dispatched))
                                + " and (:after::uuid is null or return_id > :after::uuid)"
                                + " order by return_id offset :offset limit :size")
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    long countOpenReturns(@Nullable Boolean dispatched, Paging paging) {
        var rows = "from withdrawal " + where(new Filter(null, dispatched)) + " group by return_id";
        return jdbc.sql(paging.countQuery(rows)).query(Long.class).single();
    }

    /// Lists the withdrawals of all customers, the oldest first.
    ///
    /// @param after the id of the withdrawal before the first one; null for the start
    public List<Withdrawal> page(Filter filter, @Nullable UUID after, long offset, int size) {
        return jdbc.sql(
                        SELECT
                                + where(filter)
                                + " and (:after::uuid is null or id > :after::uuid) order by id offset :offset limit :size")
                .param("after", after)
                .param("offset", offset)
                .param("size", size)
                .query(TABLE)
                .list();
    }

    /// @param limit the number at which counting stops
    public long count(Filter filter, long limit) {
        var rows = "select from withdrawal " + where(filter) + " limit " + limit;
        return jdbc.sql("select count(*) from (" + rows + ") as counted")
                .query(Long.class)
                .single();
    }

    private static String where(Filter filter) {
        var where =
                filter.status() == null
                        ? "where (status = 'REQUESTED' or refunded_in_advance)"
                        : "where status = '" + filter.status() + "'";
        var dispatched = filter.dispatched();
        return dispatched == null
                ? where
                : where + (dispatched ? " and " : " and not ") + DISPATCHED;
    }

    /// @param status the status, or null for all returns awaiting receipt, refunded or not
    /// @param dispatched whether the order has left the shop, or null for all orders
    public record Filter(Withdrawal.@Nullable Status status, @Nullable Boolean dispatched) {}
}
