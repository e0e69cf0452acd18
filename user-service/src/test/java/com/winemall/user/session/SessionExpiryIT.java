package com.winemall.user.session;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class SessionExpiryIT {

    private final HousekeepingJob housekeeping;
    private final Api api;
    private final SessionRepository sessions;
    private final TestClock clock;
    private final JdbcClient jdbc;

    SessionExpiryIT(
            HousekeepingJob housekeeping,
            Api api,
            SessionRepository sessions,
            TestClock clock,
            JdbcClient jdbc) {
        this.housekeeping = housekeeping;
        this.api = api;
        this.sessions = sessions;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void expired_tokens_and_logins_are_deleted() {
        var user = api.aUser();
        clock.advance(Duration.ofDays(20));
        var alive = api.refresh(api.login(user.email(), PASSWORD).text("refreshToken"));
        clock.advance(Duration.ofDays(10));

        housekeeping.purge(sessions);

        assertThat(count("refresh_family f where f.customer_id = :id", user)).isEqualTo(1);
        assertThat(
                        count(
                                """
                                refresh_token t join refresh_family f on f.id = t.family_id
                                where f.customer_id = :id
                                """,
                                user))
                .isEqualTo(2);
        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(alive.text("refreshToken")).status()).isEqualTo(200);
    }

    private int count(String what, Api.Account user) {
        return jdbc.sql("select count(*) from " + what)
                .param("id", UUID.fromString(user.id()))
                .query(Integer.class)
                .single();
    }
}
