package com.winemall.order.orders.changes;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.changes.StaffAction.Subject;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.web.Caller;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Records who has changed an order. It listens to all batches, so a new staff endpoint needs no
/// code for it. The changes of customers, polling jobs and the saga cost no statement.
@Repository
class StaffActionRepository implements OrderBatchListener {

    private static final int LISTED_MAX = 200;

    private final JdbcClient jdbc;
    private final Clock clock;
    private final StaffInvolvement involvement;

    StaffActionRepository(JdbcClient jdbc, Clock clock, StaffInvolvement involvement) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.involvement = involvement;
    }

    @Override
    public void stored(OrderBatch batch) {
        Caller.currentStaff().ifPresent(staff -> add(batch, staff));
    }

    private void add(OrderBatch batch, Caller staff) {
        var subjects = subjectsOf(batch);
        if (subjects.isEmpty()) {
            return;
        }
        var ids = subjects.keySet();
        var refunds =
                batch.changedRefunds().stream()
                        .collect(Collectors.toMap(Refund::orderId, Refund::amount, Long::sum));
        involvement.report(involvementTimes(batch));
        jdbc.sql(
                        """
                        insert into staff_action (order_id, at, staff_id, staff_name, subject, status, packing, refund)
                        select id, :now, :staff, :name, subject, status, changed.packing, changed.refund
                        from unnest(:ids::uuid[], :subjects::text[], :packing::text[], :refunds::bigint[])
                            as changed (id, subject, packing, refund)
                        join customer_order using (id)
                        """)
                .param("now", utc(clock.instant()))
                .param("staff", staff.id().value())
                .param("name", staff.name())
                .param("ids", SqlArrays.texts(ids, OrderId::value))
                .param("subjects", SqlArrays.texts(ids, subjects::get))
                .param("packing", SqlArrays.texts(ids, batch::packingStepOf))
                .param("refunds", SqlArrays.texts(ids, refunds::get))
                .update();
    }

    /// A write that starts the payment is thus no earlier than the outcome, and does not count. One
    /// that ends the order has to count, so it is dated back.
    private Map<UUID, Instant> involvementTimes(OrderBatch batch) {
        var now = clock.instant();
        Map<UUID, Instant> times = new HashMap<>();
        batch.affectedOrders().forEach(it -> times.put(it.value(), now));
        batch.changedOrders().stream()
                .filter(it ->
                        it.status() != it.stateBefore().progress().status()
                                && it.status().isEnded())
                .forEach(it -> times.put(it.id().value(), it.placement().at()));
        return times;
    }

    private static Map<OrderId, Subject> subjectsOf(OrderBatch batch) {
        Map<OrderId, Subject> subjects = new HashMap<>();
        batch.changedOrders().stream()
                .filter(it -> it.status() != it.stateBefore().progress().status())
                .forEach(it -> subjects.put(it.id(), Subject.STATUS));
        batch.changedRefunds().forEach(it -> subjects.putIfAbsent(it.orderId(), Subject.REFUND));
        batch.changedWithdrawals()
                .forEach(it -> subjects.putIfAbsent(it.orderId(), Subject.WITHDRAWAL));
        batch.changedPayments().forEach(it -> subjects.putIfAbsent(it.orderId(), Subject.PAYMENT));
        batch.changedDisputes().forEach(it -> subjects.putIfAbsent(it.orderId(), Subject.PAYMENT));
        batch.affectedOrders().forEach(it -> subjects.putIfAbsent(it, Subject.DETAILS));
        return subjects;
    }

    List<StaffAction> newestFirst(OrderId order) {
        return jdbc.sql(
                        """
                        select at, staff_name as by, subject, status, packing, refund from staff_action
                        where order_id = :order
                        order by number desc
                        limit :max
                        """)
                .param("order", order.value())
                .param("max", LISTED_MAX)
                .query(RecordMapper.of(StaffAction.class))
                .list();
    }
}
