package com.winemall.order.orders.changes;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.order.StaffInvolved;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.involvement.StaffInvolvement.ProvisionalReport;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the writes of staff and API keys in all services. The view `won_order` decides which of
/// them mark a ballot's outcome (ADR 92). It locks no order.
@Repository
class StaffInvolvementRepository implements StaffInvolvement.Sink, RetentionPolicyProvider {

    /// This is far longer than a ballot runs after its list has closed.
    private static final Duration RETENTION = Duration.ofDays(365);

    private final JdbcClient jdbc;

    StaffInvolvementRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void add(List<StaffInvolved> reports) {
        insert(reports);
    }

    @Override
    public ProvisionalReport addProvisionally(StaffInvolved report) {
        return insert(List.of(report)) == 0 ? () -> {} : () -> delete(report);
    }

    private int insert(List<StaffInvolved> reports) {
        return jdbc.sql(
                        """
                        insert into staff_involvement (subject_id, at)
                        select id, at from unnest(:ids::uuid[], :ats::timestamptz[]) as reported (id, at)
                        where not exists (select from customer_order
                                          where customer_order.id = reported.id and origin <> 'BALLOT')
                        order by id, at
                        on conflict do nothing
                        """)
                .param("ids", texts(reports, StaffInvolved::subjectId))
                .param("ats", texts(reports, StaffInvolved::at))
                .update();
    }

    private void delete(StaffInvolved report) {
        jdbc.sql("delete from staff_involvement where subject_id = :id and at = :at")
                .param("id", report.subjectId())
                .param("at", utc(report.at()))
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("staff_involvement", "at < :before", RETENTION).rarely());
    }
}
