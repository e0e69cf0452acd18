package com.winemall.order.providers;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.order.shop.DataLossShippingGate;
import com.winemall.starter.database.dataloss.DataLoss;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores how far the period of a data loss is compared with the provider's ledger. A further loss
/// gives the open one another `noticedAt`, so its comparison begins again.
@Repository
class LostPeriodRepository {

    /// A comparison that has made no progress for this long is continued by any instance. It does
    /// no harm if two instances compare the same payments.
    private static final Duration LEASE = Duration.ofMinutes(1);

    private final DataLossShippingGate shippingGate;
    private final ReconciliationSettings settings;
    private final JdbcClient jdbc;
    private final Clock clock;

    LostPeriodRepository(
            DataLossShippingGate shippingGate,
            ReconciliationSettings settings,
            JdbcClient jdbc,
            Clock clock) {
        this.shippingGate = shippingGate;
        this.settings = settings;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Returns the data losses that reach further back than the audit looks, and are not compared
    /// yet.
    List<DataLoss> uncompared() {
        var auditedFrom = clock.instant().minus(settings.auditWindow());
        return shippingGate.unauditedLocalLosses().stream()
                .filter(it -> it.lostAfter().isBefore(auditedFrom) && !isCompared(it))
                .toList();
    }

    private boolean isCompared(DataLoss loss) {
        return jdbc.sql(
                        "select exists (select from lost_period where noticed_at = :at and compared_until >= noticed_at)")
                .param("at", utc(loss.noticedAt()))
                .query(Boolean.class)
                .single();
    }

    /// Returns the time from which the comparison goes on, or empty if another one has the lease.
    Optional<Instant> claim(DataLoss loss) {
        return jdbc.sql(
                        """
                        insert into lost_period (noticed_at, compared_until, leased_until)
                        values (:at, :from, now() + :lease::interval)
                        on conflict (noticed_at) do update set leased_until = excluded.leased_until
                        where lost_period.leased_until <= now()
                        returning compared_until
                        """)
                .param("at", utc(loss.noticedAt()))
                .param("from", utc(loss.lostAfter()))
                .param("lease", LEASE.toString())
                .query((row, _) -> instant(row, "compared_until"))
                .optional();
    }

    /// Records a part whose differences are stored, and extends the lease.
    void advance(DataLoss loss, Instant until) {
        jdbc.sql(
                        """
                        update lost_period
                        set compared_until = greatest(compared_until, :until),
                            leased_until = now() + :lease::interval
                        where noticed_at = :at
                        """)
                .param("at", utc(loss.noticedAt()))
                .param("until", utc(until))
                .param("lease", LEASE.toString())
                .update();
    }
}
