package com.winemall.user.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class ResetPasswordCommandIT {

    private final Api api;
    private final ConfigurableApplicationContext service;
    private final TestClock clock;
    private final JdbcClient jdbc;
    private final Duration ahead;

    ResetPasswordCommandIT(
            Api api, ConfigurableApplicationContext service, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.service = service;
        this.clock = clock;
        this.jdbc = jdbc;
        this.ahead = Duration.between(Instant.now(), clock.instant());
    }

    /// The command runs in a process of its own, by the system's clock.
    @BeforeEach
    void useTheSystemsTime() {
        clock.advance(ahead.negated());
    }

    @AfterEach
    void returnToTheTestsTime() {
        clock.advance(ahead);
    }

    @Test
    void the_printed_token_sets_a_new_password_and_two_factor_authentication_is_gone() {
        var user = api.aUser();
        api.confirmed(user);
        api.post("/api/users/me/two-factor", Map.of("password", Api.PASSWORD), user.bearer());

        var token = ResetPasswordCommand.createToken(service, user.email()).orElseThrow();

        var body = Map.of("token", token.value(), "password", "a new password altogether");
        assertThat(api.send("PUT", "/api/auth/password-resets", Api.json(body)).status())
                .isEqualTo(200);
        assertThat(api.login(user.email(), "a new password altogether").status()).isEqualTo(200);
        assertThat(
                        jdbc.sql("select count(*) from two_factor where customer_id = :id")
                                .param("id", UUID.fromString(user.id()))
                                .query(Integer.class)
                                .single())
                .isZero();
    }

    @Test
    void an_unknown_address_gets_no_token() {
        assertThat(ResetPasswordCommand.createToken(service, Api.anAddress())).isEmpty();
    }
}
