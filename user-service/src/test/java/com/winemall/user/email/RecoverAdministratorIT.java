package com.winemall.user.email;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.user.LinkRequest.SecurityChangeMade;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class RecoverAdministratorIT {

    private static final String NEW_PASSWORD = "a new password altogether";

    private final Api api;
    private final TestClock clock;
    private final JdbcClient jdbc;
    private final Duration ahead;
    @AutoClose private final UserEvents events;
    private Account owner;

    RecoverAdministratorIT(Api api, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
        this.ahead = Duration.between(Instant.now(), clock.instant());
        this.events = new UserEvents(jdbc);
    }

    /// The link expires by the database's clock.
    @BeforeEach
    void create_an_account_with_a_second_factor_at_the_systems_time() {
        clock.advance(ahead.negated());
        owner = api.aUser();
        api.confirmed(owner);
        api.post("/api/users/me/two-factor", Map.of("password", Api.PASSWORD), owner.bearer());
        update("update two_factor set confirmed = true where customer_id = ?::uuid");
    }

    /// Other tests rely on the first administrator being the only one.
    @AfterEach
    void take_the_role_away_and_return_to_the_tests_time() {
        update("update user_account set role = 'CUSTOMER' where id = ?::uuid");
        update("delete from role_change where customer_id = ?::uuid");
        clock.advance(ahead);
    }

    @Test
    void the_link_replaces_the_password_and_the_second_factor_and_notifies_all_administrators() {
        update("update user_account set role = 'ADMIN' where id = ?::uuid");
        var token = recoveryToken(owner.email().toUpperCase(Locale.ROOT));

        assertThat(reset(token).status()).isEqualTo(200);

        assertThat(api.get("/api/staff", logIn()).status()).isEqualTo(200);
        assertThat(api.refresh(owner.refreshToken()).status()).isEqualTo(401);
        assertThat(reset(token).outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(events.requests(owner.id()))
                .filteredOn(SecurityChangeMade.class::isInstance)
                .map(SecurityChangeMade.class::cast)
                .filteredOn(it -> it.change() == SecurityChange.ADMINISTRATOR_RECOVERED)
                .map(SecurityChangeMade::subjects)
                .containsExactly(List.of(owner.email()));
    }

    @Test
    void an_account_that_was_demoted_and_blocked_is_an_administrator_again() {
        update(
                """
                update user_account set blocked_at = now(), blocked_by = 'Intruder', block_reason = 'None'
                where id = ?::uuid
                """);

        assertThat(reset(recoveryToken(owner.email())).status()).isEqualTo(200);

        assertThat(api.get("/api/staff", logIn()).status()).isEqualTo(200);
        assertThat(
                        jdbc.sql("select new_role from role_change where customer_id = ?::uuid")
                                .param(owner.id())
                                .query(String.class)
                                .list())
                .containsExactly("ADMIN");
    }

    @Test
    void a_link_that_is_not_used_within_an_hour_changes_nothing() {
        var token = recoveryToken(owner.email());
        clock.advance(Duration.ofHours(2));

        var response = reset(token);
        clock.advance(Duration.ofHours(-2));

        assertThat(response.outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.login(owner.email(), Api.PASSWORD).outcome()).isEqualTo("401 CODE_REQUIRED");
    }

    @Test
    void an_ordinary_reset_link_keeps_the_second_factor() {
        var token = recoveryToken(owner.email());
        update("update email_token set purpose = 'RESET_PASSWORD' where customer_id = ?::uuid");

        assertThat(reset(token).status()).isEqualTo(200);

        assertThat(api.login(owner.email(), NEW_PASSWORD).outcome()).isEqualTo("401 CODE_REQUIRED");
    }

    @Test
    void an_unknown_address_gets_no_link() {
        assertThatThrownBy(() -> recoveryToken(Api.anAddress()))
                .hasStackTraceContaining("No account has this email address");
    }

    private String recoveryToken(String email) {
        var path =
                jdbc.sql("select recover_administrator(?)")
                        .param(email)
                        .query(String.class)
                        .single();
        return path.substring("/reset?token=".length());
    }

    private Api.Response reset(String token) {
        return api.put(
                "/api/auth/password-resets", Map.of("token", token, "password", NEW_PASSWORD));
    }

    private String[] logIn() {
        return bearer(api.login(owner.email(), NEW_PASSWORD).text("accessToken"));
    }

    private void update(String statement) {
        jdbc.sql(statement).param(owner.id()).update();
    }
}
