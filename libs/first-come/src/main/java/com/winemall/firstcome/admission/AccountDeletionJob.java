package com.winemall.firstcome.admission;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.firstcome.pool.LeaveResult;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Removes deleted accounts from all waitlists and lotteries. Each of them has a row in
/// `account_deletion` until that is done, so a crash or an outage of Redis only delays it.
public class AccountDeletionJob extends LeasedJob<UUID> {

    private static final int CALLS_MAX = 20;
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final JdbcClient jdbc;
    private final AdmissionService service;

    AccountDeletionJob(JdbcClient jdbc, AdmissionService service, Clock clock) {
        super("account-deletions", CALLS_MAX, LEASE, clock);
        this.jdbc = jdbc;
        this.service = service;
    }

    /// Removes these users from the waitlists after the current transaction commits. This method is
    /// idempotent.
    public void add(Collection<UUID> people) {
        jdbc.sql(
                        """
                        insert into account_deletion (person, due_at)
                        select person, :due
                        from unnest(:people::uuid[]) as deleted (person)
                        order by person
                        on conflict (person) do nothing
                        """)
                .param("people", texts(people, person -> person))
                .param("due", utc(leaseEnd()))
                .update();
        callAfterCommit(people);
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from account_deletion) <= :now";
    }

    @Override
    protected List<UUID> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        update account_deletion
                        set due_at = :until
                        where person = any(array(select person
                                                 from account_deletion
                                                 where due_at <= :now
                                                 order by due_at
                                                 limit :max
                                                 for update skip locked))
                        returning person
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    @Override
    protected void call(UUID person) {
        for (var poolId : poolsOf(person)) {
            if (service.leave(poolId, person) == LeaveResult.NOT_READY) {
                throw new IllegalStateException("pool " + poolId + " is still being rebuilt");
            }
        }
        jdbc.sql("delete from account_deletion where person = :person")
                .param("person", person)
                .update();
    }

    private List<UUID> poolsOf(UUID person) {
        return jdbc.sql(
                        """
                        select pool_id
                        from pool
                        join admission using (pool_id)
                        where pool.state <> 'SETTLED'
                          and admission.person = :person
                          and admission.state = 'WAITLISTED'
                        union
                        select pool_id
                        from pool
                        join lot using (pool_id)
                        where pool.state <> 'SETTLED'
                          and lot.person = :person
                          and lot.state = 'UNDRAWN'
                        """)
                .param("person", person)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    @Override
    protected Object idOf(UUID person) {
        return person;
    }
}
