package com.winemall.order.orders.changes;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Records what staff and API keys do to an order's money or to a customer's account without
/// changing an order. With the staff actions, it decides whether a ballot publishes an expired
/// order as an ordinary lapse (ADR 123). It locks no order.
@Repository
public class StaffInvolvementRepository implements RetentionPolicyProvider {

    /// This is far longer than a ballot runs after its list has closed.
    private static final Duration RETENTION = Duration.ofDays(365);

    private final JdbcClient jdbc;
    private final Clock clock;

    StaffInvolvementRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Records that staff are handling money for these orders. Only unpaid ballot orders get a row.
    public void addOrders(Collection<OrderId> orders) {
        if (orders.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        insert into staff_involvement (subject_id, at)
                        select id, :now from customer_order
                        where id = any(:ids::uuid[]) and origin = 'BALLOT' and status in ('NOTPAYED', 'PAYING')
                        on conflict do nothing
                        """)
                .param("now", utc(clock.instant()))
                .param("ids", texts(orders, OrderId::value))
                .update();
    }

    /// Records those of the changes that staff have made. Idempotent, and independent of their
    /// order.
    public void addAccounts(List<CustomerChanged> changes) {
        var byStaff = changes.stream().filter(it -> Boolean.TRUE.equals(it.byStaff())).toList();
        if (byStaff.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        insert into staff_involvement (subject_id, at)
                        select id, at from unnest(:ids::uuid[], :ats::timestamptz[]) as changed (id, at)
                        order by id, at
                        on conflict do nothing
                        """)
                .param("ids", texts(byStaff, CustomerChanged::customerId))
                .param("ats", texts(byStaff, CustomerChanged::at))
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("staff_involvement", "at < :before", RETENTION).rarely());
    }
}
