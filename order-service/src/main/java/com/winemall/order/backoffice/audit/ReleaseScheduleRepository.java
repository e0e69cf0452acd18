package com.winemall.order.backoffice.audit;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import java.time.Instant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads when releases open, so that the audit can avoid their peak load.
@Repository
class ReleaseScheduleRepository {

    private final JdbcClient jdbc;

    ReleaseScheduleRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Whether a release, or one of its tiers, opens or has opened within five minutes of now. Its
    /// visitors arrive before that opening, and its winners pay after it.
    boolean isReleaseStarting(Instant now) {
        return jdbc.sql(
                        """
                        select exists (
                            select from sale
                            cross join lateral (
                                select opens_at
                                union all
                                select (tier ->> 'opensAt')::timestamptz
                                from jsonb_array_elements(tiers) as tier) as opening (at)
                            where kind = 'RELEASE' and status <> 'CLOSED'
                              and opening.at between :now - interval '5 minutes' and :now + interval '5 minutes')
                        """)
                .param("now", utc(now))
                .query(Boolean.class)
                .single();
    }
}
