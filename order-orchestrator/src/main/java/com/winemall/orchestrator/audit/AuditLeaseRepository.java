package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.audit.order.AuditTimingApi.AuditTiming;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Coordinates background audits across instances with a lease, and tracks their progress. The
/// lease uses the database clock, to avoid clock skew. The schedule uses the service clock, like
/// the results and the audited changes.
@Component
class AuditLeaseRepository {

    /// A failed or orphaned run restarts when its lease expires.
    static final Duration LEASE = Duration.ofSeconds(30);

    /// Back-to-back releases must not starve the audit.
    static final Duration POSTPONEMENT_MAX = Duration.ofMinutes(15);

    private final JdbcClient jdbc;
    private final Clock clock;

    AuditLeaseRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Pending requests are coalesced into one run. A run in progress does not satisfy them,
    /// because it may already have passed the data in question.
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

    /// Acquires the lease for an audit that is unfinished, requested, due or triggered by a data
    /// loss. The last kind is throttled, because it is retried until all services respond.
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
                        returning lease, running as kind
                        """)
                .param(
                        "least",
                        (isAfterDataLoss ? AuditKind.EVERYTHING : AuditKind.SCHEDULED).name())
                .param("lease", LEASE.toString())
                .param("isAfterDataLoss", isAfterDataLoss)
                .param("distance", AuditResultRepository.RECHECK_DELAY.toString())
                .param("isScheduled", isScheduled)
                .param("now", utc(clock.instant()))
                .param(
                        "postponement",
                        (timing.isReleaseStarting() ? POSTPONEMENT_MAX : Duration.ZERO).toString())
                .query(RecordMapper.of(Job.class))
                .optional();
    }

    /// Renews the lease and records progress.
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
    /// @param interval the maximum delay until the next scheduled audit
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
