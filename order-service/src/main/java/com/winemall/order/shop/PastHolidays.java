package com.winemall.order.shop;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.utc;

import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `past_holiday`. It has the holidays that had begun when they were replaced or removed.
@Repository
class PastHolidays {

    private final JdbcClient jdbc;

    PastHolidays(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Two operators may replace the same holiday at once, so it can be added twice.
    void add(HolidayPeriod holiday) {
        jdbc.sql(
                        """
                        insert into past_holiday (closed_at, open_at) values (:from, :until)
                        on conflict (closed_at) do update set open_at = excluded.open_at
                        """)
                .param("from", utc(holiday.from()))
                .param("until", utc(holiday.until()))
                .update();
    }

    /// Returns the earliest first.
    List<HolidayPeriod> endedAfter(Instant time) {
        return jdbc.sql(
                        "select closed_at, open_at from past_holiday where open_at > :time order by closed_at")
                .param("time", utc(time))
                .query((row, _) ->
                        new HolidayPeriod(instant(row, "closed_at"), instant(row, "open_at")))
                .list();
    }
}
