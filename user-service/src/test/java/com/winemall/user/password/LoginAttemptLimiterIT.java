package com.winemall.user.password;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.winemall.starter.jobs.HousekeepingJob;
import com.winemall.test.TestClock;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class LoginAttemptLimiterIT {

    private static final String CLIENT = "203.0.113.7";

    private final HousekeepingJob housekeeping;
    private final LoginAttemptLimiter attempts;
    private final TestClock clock;
    private final JdbcClient jdbc;

    LoginAttemptLimiterIT(
            HousekeepingJob housekeeping,
            LoginAttemptLimiter attempts,
            TestClock clock,
            JdbcClient jdbc) {
        this.housekeeping = housekeeping;
        this.attempts = attempts;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void failures_expire_after_a_day() {
        for (int i = 0; i < 4; i++) {
            attempts.failed("old@example.test", CLIENT);
        }
        clock.advance(Duration.ofHours(24).plusSeconds(1));
        attempts.failed("recent@example.test", CLIENT);

        housekeeping.purge(attempts);

        assertThat(jdbc.sql("select count(*) from password_guess").query(Integer.class).single())
                .isEqualTo(1);
        attempts.failed("old@example.test", CLIENT);
        assertThatCode(() -> attempts.check("old@example.test", CLIENT)).doesNotThrowAnyException();
    }
}
