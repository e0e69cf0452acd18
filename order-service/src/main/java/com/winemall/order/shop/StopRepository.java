package com.winemall.order.shop;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
    Mark markServing(Instant now, Duration outage, boolean wasStopped) {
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
        return new Mark(now, 0);
    }

    /// Returns the last mark of any instance.
    Mark lastMark() {
        return jdbc.sql(
                        """
                        select served_until, (extract(epoch from now() - marked_at) * 1000)::bigint as age_millis
                        from shop_uptime
                        """)
                .query(RecordMapper.of(Mark.class))
                .single();
    }

    List<PastStop> endedAfter(Instant time) {
        return jdbc.sql(
                        "select stopped_at, resumed_at from past_stop where resumed_at > :time order by stopped_at")
                .param("time", utc(time))
                .query(RecordMapper.of(PastStop.class))
                .list();
    }

    /// @param servedUntil null if the shop has never served
    /// @param ageMillis the time since the mark, on the database's clock
    record Mark(@Nullable Instant servedUntil, long ageMillis) {}
}
