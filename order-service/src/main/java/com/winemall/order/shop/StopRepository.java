package com.winemall.order.shop;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables `shop_uptime` and `past_stop`.
@Repository
class StopRepository {

    private final JdbcClient jdbc;

    StopRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Marks the shop as serving, and records the time since the last mark as a stop if there was
    /// one.
    ///
    /// @param outage the shortest gap between two marks that counts as a stop
    /// @param wasStopped whether the gap is a stop, however short it is
    void markServing(Instant now, Duration outage, boolean wasStopped) {
        jdbc.sql(
                        """
                        with previous as (select served_until, marked_at from shop_uptime for update),
                        recorded as (
                            insert into past_stop (stopped_at, resumed_at)
                            select served_until, :now from previous
                            where served_until < :now
                              and (:wasStopped or marked_at <= now() - make_interval(secs => :outage))
                            on conflict do nothing)
                        update shop_uptime set served_until = :now, marked_at = now() from previous
                        """)
                .param("now", utc(now))
                .param("wasStopped", wasStopped)
                .param("outage", outage.toSeconds())
                .update();
    }

    /// Returns empty if the shop has never served.
    Optional<Instant> servedUntil() {
        return jdbc.sql("select served_until from shop_uptime where served_until is not null")
                .query((row, _) -> instant(row, "served_until"))
                .optional();
    }

    List<PastStop> endedAfter(Instant time) {
        return jdbc.sql(
                        "select stopped_at, resumed_at from past_stop where resumed_at > :time order by stopped_at")
                .param("time", utc(time))
                .query(RecordMapper.of(PastStop.class))
                .list();
    }
}
