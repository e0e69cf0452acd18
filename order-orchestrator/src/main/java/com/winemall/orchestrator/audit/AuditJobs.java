package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.order.AuditTimingApi.AuditTiming;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Says which audit runs in the background, on which instance, and how far it is. The lease has the
/// database's time, on which all instances agree. The schedule has the time of the service's clock,
/// like the results and the changes that are audited.
@Component
class AuditJobs {

    /// A run that has failed, or whose instance has died, begins again after this time.
    static final Duration LEASE = Duration.ofSeconds(30);

    /// Releases that follow each other must not keep the audit from running.
    static final Duration POSTPONEMENT_MAX = Duration.ofMinutes(15);

    private final JdbcClient jdbc;
    private final Clock clock;

    AuditJobs(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// All requests that wait are served by one run. A run that has begun serves none of them,
    /// because it may have passed what the operator wants to have checked.
    void request(AuditKind kind) {
        jdbc.sql("update shop_audit set requested = greatest(requested, :kind::audit_kind)")
                .param("kind", kind.name())
                .update();
    }

    /// Returns whether a run has the lease, so that [#claim] would find nothing.
    boolean isLeased() {
        return jdbc.sql("select leased_until > now() from shop_audit")
                .query(Boolean.class)
                .single();
    }

    /// Claims an audit that was left unfinished, is requested, follows a data loss or is due. That
    /// after a data loss keeps a distance from the last run, because it is repeated until all
    /// services answer.
    ///
    /// @param isScheduled whether scheduled audits are turned on
    /// @return empty if there is none, or another run has the lease
    Optional<Job> claim(boolean isScheduled, AuditTiming timing) {
        var isAfterDataLoss = !timing.dataLosses().isEmpty();
        return jdbc.sql(
                        """
                        update shop_audit
                        set running = greatest(running, requested, :least::audit_kind),
                            requested = null,
                            percent = 0,
                            lease = gen_random_uuid(),
                            leased_until = now() + :lease::interval,
                            due_at = case when due_at > :now then due_at else 'infinity' end,
                            is_awaited = is_awaited and due_at > :now
                        where leased_until <= now()
                          and (running is not null
                               or requested is not null
                               or :isAfterDataLoss and leased_until <= now() - :distance::interval
                               or :isScheduled and due_at <= :now
                                  and (is_awaited or due_at <= :now - :postponement::interval))
                        returning lease, running
                        """)
                .param(
                        "least",
                        (isAfterDataLoss ? AuditKind.EVERYTHING : AuditKind.SCHEDULED).name())
                .param("lease", LEASE.toString())
                .param("isAfterDataLoss", isAfterDataLoss)
                .param("distance", AuditResults.RECHECK_DELAY.toString())
                .param("isScheduled", isScheduled)
                .param("now", utc(clock.instant()))
                .param(
                        "postponement",
                        (timing.isReleaseStarting() ? POSTPONEMENT_MAX : Duration.ZERO).toString())
                .query((row, _) ->
                        new Job(
                                row.getObject("lease", UUID.class),
                                AuditKind.valueOf(row.getString("running"))))
                .optional();
    }

    /// Extends the lease, and stores how far the run is.
    ///
    /// @return false if another run has taken over
    boolean renew(Job job, int percent) {
        return jdbc.sql(
                                """
                                update shop_audit
                                set leased_until = now() + :duration::interval, percent = :percent
                                where lease = :lease
                                """)
                        .param("duration", LEASE.toString())
                        .param("percent", percent)
                        .param("lease", job.lease())
                        .update()
                == 1;
    }

    /// Ends a run, unless another one has taken over.
    ///
    /// @param interval the next scheduled audit is due after this time at the latest
    void finish(Job job, Duration interval) {
        jdbc.sql(
                        """
                        update shop_audit
                        set running = null, lease = null, leased_until = now(), percent = 0,
                            due_at = least(due_at, :dueAt)
                        where lease = :lease
                        """)
                .param("dueAt", utc(clock.instant().plus(interval)))
                .param("lease", job.lease())
                .update();
    }

    record Job(UUID lease, AuditKind kind) {}
}
