package com.winemall.order.backoffice;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.order.AuditTimingApi;
import com.winemall.order.OrderServiceTest;
import com.winemall.test.TestClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/// Each test is rolled back, so the sales of other tests stay as they are.
@OrderServiceTest
@Transactional
class AuditTimingIT {

    private final AuditTimingApi api;
    private final JdbcClient jdbc;

    AuditTimingIT(AuditTimingApi api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
    }

    @ParameterizedTest
    @CsvSource({"240, 600, true", "-240, 600, true", "-600, 240, true", "-360, 360, false"})
    void a_release_is_starting_for_five_minutes_around_each_of_its_openings(
            int secondsToStart, int secondsToTier, boolean isStarting) {
        jdbc.sql("lock table sale in exclusive mode").update();
        jdbc.sql("update sale set status = 'CLOSED'").update();
        jdbc.sql(
                        """
                        insert into sale (id, offer_id, name, product_id, quantity, starts_at, opens_at, ends_at,
                                          per_customer, has_waitlist, status, created_at, requests, tiers)
                        select id, id, 'Soon', gen_random_uuid(), 1, start, start,
                               start + interval '1 day', 1, false, 'SCHEDULED', :now, 0, :tiers::jsonb
                        from (select gen_random_uuid(), :now + :seconds * interval '1 second') as plan (id, start)
                        """)
                .param("now", utc(TestClock.now()))
                .param("seconds", secondsToStart)
                .param(
                        "tiers",
                        "[{\"opensAt\":\"%s\"}]"
                                .formatted(TestClock.now().plusSeconds(secondsToTier)))
                .update();

        assertThat(api.timing().isReleaseStarting()).isEqualTo(isStarting);
    }
}
