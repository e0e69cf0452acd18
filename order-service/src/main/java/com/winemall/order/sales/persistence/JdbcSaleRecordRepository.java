package com.winemall.order.sales.persistence;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.allocation.AllocationRepository;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.rules.SaleRecordRepository;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.order.sales.release.AllocationRequestRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reads one sale's rows from the tables of this module and the view `sale_order`.
record JdbcSaleRecordRepository(
        SaleId id,
        JdbcClient jdbc,
        AllocationRepository allocations,
        AllocationRequestRepository requests,
        BallotRecordRepository ballot)
        implements SaleRecordRepository {

    /// The orders of the sale, with those that staff have granted for its allocation requests.
    private static final String ORDERS =
            """
            from sale_order
            where id in (select id from sale_order where sale_id in (:id)
                         union select order_id from allocation_request where sale_id in (:id))
              and (sale_id in (:id) or sale_id is null)
            """;

    @Override
    public AllocationBalances balances() {
        return allocations.balances(id);
    }

    @Override
    public AllocationBalances balancesOf(CustomerId customer) {
        return allocations.balancesOf(id, Set.of(customer));
    }

    @Override
    public boolean hasCustomers() {
        return isTrue(
                """
                select exists (select from admission join pool_item using (pool_id, item) where item_id = :id)
                    or exists (select from lot join sale on offer_id = pool_id and item_position = any(items)
                               where id = :id and lot.state <> 'LEFT')
                    or exists (select from sale_order where sale_id = :id)
                    or exists (select from ballot_entry where offer_id = :id and not withdrawn)
                """);
    }

    @Override
    public boolean hasWaitingCustomers() {
        return isTrue(
                """
                select exists (select from admission join pool_item using (pool_id, item)
                               where item_id = :id and admission.state = 'WAITLISTED')
                    or exists (select from lot join sale on offer_id = pool_id and item_position = any(items)
                               where id = :id and lot.state = 'UNDRAWN')
                """);
    }

    @Override
    public List<CustomerId> participants(@Nullable UUID after, int max) {
        return sql("""
        select customer_id
        from (select person as customer_id from admission join pool_item using (pool_id, item)
              where item_id = :id and admission.state <> 'REJECTED'
              union
              select person from lot join sale on offer_id = pool_id and item_position = any(items)
              where id = :id and lot.state = 'UNDRAWN'
              union
              select customer_id from allocation_share
              join sale on sale.id = allocation_id
              where allocation_id = :id and offered_at is not null
              union
              (select customer_id from ballot_entry
               where offer_id = (select offer_id from sale where id = :id) and not withdrawn
                 and units[(select item_position + 1 from sale where id = :id)] > 0
                 and customer_id > coalesce(:after::uuid, '00000000-0000-0000-0000-000000000000')
               order by customer_id limit :max)
              union
              select customer_id from allocation_log
              where allocation_id = :id and order_id is not null) as participant
        where :after::uuid is null or customer_id > :after::uuid
        order by customer_id
        limit :max
        """)
                .param("after", after)
                .param("max", max)
                .query(RecordMapper.of(CustomerId.class).rename("value", "customer_id"))
                .list();
    }

    @Override
    public boolean isTargetRelease() {
        return isTrue(
                "select exists (select from sale where target_release_item_id = :id and status <> 'CLOSED')");
    }

    @Override
    public SaleStatus statusOf(SaleId other) {
        return jdbc.sql("select status from sale where id = :id")
                .param("id", other.value())
                .query((row, _) -> SaleStatus.valueOf(row.getString("status")))
                .single();
    }

    @Override
    public boolean hasUndecidedOrders() {
        return isTrue(
                "select exists (select from sale_order where sale_id = :id and is_undecided)");
    }

    /// The order is random, so that orders which have to wait do not keep the others from their
    /// turn.
    @Override
    public Set<OrderId> cancellableOrders(int max) {
        return sql("select id "
                        + ORDERS
                        + "and is_cancellable and quantity > 0 order by random() limit :max")
                .param("max", max)
                .query(RecordMapper.of(OrderId.class).rename("value", "id"))
                .set();
    }

    @Override
    public OrderCounts orderCounts() {
        return orderCounts(jdbc, List.of(id));
    }

    /// An order that has lost its lines of these items counts as cancelled. One that was sent and
    /// refunded in full still counts as sent.
    static OrderCounts orderCounts(JdbcClient jdbc, List<SaleId> items) {
        return jdbc.sql(
                        """
                        select count(*) filter (where has_lines and not is_ended and not has_left) as open,
                               count(*) filter (where is_cancelled or not has_lines) as cancelled,
                               coalesce(array_agg(id order by id) filter (where has_lines and has_left), '{}') as sent
                        from (select id, is_ended, has_left, is_cancelled,
                                     sum(quantity) > 0 or has_left and not exists (
                                         select from sale_order other
                                         where other.id = sale_order.id and other.quantity > 0) as has_lines
                              %s
                              group by id, is_ended, has_left, is_cancelled) as counted
                        """
                                .formatted(ORDERS))
                .param("id", items.stream().map(SaleId::value).toList())
                .query(RecordMapper.of(OrderCounts.class))
                .single();
    }

    @Override
    public UnitsLeft unitsLeft() {
        return sql("""
        select (quantity - taken - (
                    select coalesce(sum(case when has_units then coalesce(units_kept, allocation_request.granted)
                                                 else written_off end), 0)
                    from allocation_request join sale_order on sale_order.id = allocation_request.order_id
                    where allocation_request.sale_id = :id))::integer as free,
               exists (select from sale_order
                       where sale_id = :id
                         and (is_unpaid or is_ended and has_units)) as may_grow
        from pool_item where item_id = :id
        """)
                .query(UnitsLeft.class)
                .single();
    }

    @Override
    public List<AllocationRequest> lockNextRequests(int max) {
        return requests.lockNext(id, max);
    }

    private boolean isTrue(String query) {
        return sql(query).query(Boolean.class).single();
    }

    private JdbcClient.StatementSpec sql(String query) {
        return jdbc.sql(query).param("id", id.value());
    }
}
