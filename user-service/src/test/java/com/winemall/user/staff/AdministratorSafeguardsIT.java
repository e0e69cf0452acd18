package com.winemall.user.staff;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.user.LinkRequest.SecurityChangeMade;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.tokens.KeyExchange;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What an intruder can do with an administrator's token, who is notified of it, and what is left
/// of it after the account's recovery.
@UserServiceTest
class AdministratorSafeguardsIT {

    private static final String STEP_UP = "401 INSUFFICIENT_USER_AUTHENTICATION";

    private final Api api;
    private final JdbcClient jdbc;
    private final TestClock clock;
    @AutoClose private final UserEvents events;
    private final Account owner;

    AdministratorSafeguardsIT(Api api, JdbcClient jdbc, TestClock clock) {
        this.api = api;
        this.jdbc = jdbc;
        this.clock = clock;
        this.events = new UserEvents(jdbc);
        this.owner = aUserWith("ADMIN");
    }

    /// Other tests rely on the first administrator being the only one.
    @AfterEach
    void take_the_role_away() {
        setRole(owner, "CUSTOMER");
    }

    @Test
    void keys_and_roles_need_a_login_of_the_last_five_minutes_which_a_refresh_does_not_give() {
        var colleague = "/api/staff/" + aUserWith("CELLAR").id();
        var token = api.login(owner.email(), PASSWORD);
        clock.advance(Duration.ofSeconds(301));
        var refreshed = bearer(api.refresh(token.text("refreshToken")).text("accessToken"));

        var rejection = createKey("Till", refreshed);

        assertThat(rejection.outcome()).isEqualTo(STEP_UP);
        assertThat(rejection.header("WWW-Authenticate"))
                .isEqualTo("Bearer error=\"insufficient_user_authentication\", max_age=\"300\"");
        assertThat(invite(Api.anAddress(), "ADMIN", refreshed).outcome()).isEqualTo(STEP_UP);
        assertThat(api.delete(colleague, refreshed).outcome()).isEqualTo(STEP_UP);
        assertThat(api.delete(colleague + "/two-factor", refreshed).outcome()).isEqualTo(STEP_UP);
        assertThat(notices()).isEmpty();
        var key = createKey("Till", logIn());
        assertThat(key.status()).isEqualTo(201);
        assertThat(api.delete("/api/keys/" + key.text("id"), refreshed).status()).isEqualTo(204);
    }

    @Test
    void each_change_requests_a_notice_and_an_administrator_who_is_removed_gets_it_too() {
        var invited = Api.anAddress();
        var clerk = aUserWith("CELLAR");
        var rival = aUserWith("ADMIN");
        var administrators =
                api.get("/lookups/administrators", ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                        .body();
        var login = logIn();

        createKey("Till", login);
        invite(invited, "SUPPORT", login);
        invite(clerk.email(), "ACCOUNTING", login);
        api.delete("/api/staff/" + rival.id(), login);

        assertThat(administrators).contains(owner.id(), rival.id()).doesNotContain(clerk.id());
        assertThat(notices())
                .extracting(
                        SecurityChangeMade::change,
                        SecurityChangeMade::subjects,
                        SecurityChangeMade::roles,
                        it -> String.valueOf(it.formerAdministrator()))
                .containsExactly(
                        tuple(
                                SecurityChange.KEY_CREATED,
                                List.of("Till"),
                                List.of("CELLAR"),
                                "null"),
                        tuple(
                                SecurityChange.STAFF_INVITED,
                                List.of(invited),
                                List.of("SUPPORT"),
                                "null"),
                        tuple(
                                SecurityChange.ROLE_CHANGED,
                                List.of(clerk.email()),
                                List.of("ACCOUNTING"),
                                "null"),
                        tuple(
                                SecurityChange.ROLE_REMOVED,
                                List.of(rival.email()),
                                List.of(),
                                rival.id()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new password",
                "reset password",
                "reset two-factor authentication",
                "lost role",
                "deletion"
            })
    void a_recovery_ends_recent_keys_and_invitations_and_names_the_keys_that_stay(String method) {
        var oldName = "Till " + UUID.randomUUID();
        var old = createKey(oldName, logIn()).text("key");
        clock.advance(Duration.ofDays(7));
        var colleagues = createKey("Books", bearer(api.administratorToken())).text("key");
        var intruders = createKey("Backup", logIn()).text("key");
        var token = exchange(intruders).text("accessToken");
        var accomplice = api.aUser();
        invite(accomplice.email(), "ADMIN", logIn());

        assertThat(recover(method).status()).isIn(200, 204);

        assertThat(api.isRevoked(token)).isTrue();
        assertThat(exchange(intruders).body()).isEqualTo("{}");
        assertThat(List.of(old, colleagues))
                .allMatch(key -> exchange(key).json().has("accessToken"));
        var invitation = Map.of("token", events.tokens(accomplice.id()).getLast());
        assertThat(api.post("/api/staff/acceptances", invitation, accomplice.bearer()).outcome())
                .isEqualTo("400 INVALID_LINK");
        assertThat(subjectsOf(SecurityChange.KEYS_REVOKED)).containsExactly("Backup");
        assertThat(subjectsOf(SecurityChange.KEYS_KEPT))
                .contains(oldName, "Books")
                .doesNotContain("Backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost role", "deletion"})
    void the_keys_of_a_former_administrator_end_after_a_day_unless_they_are_adopted(String method) {
        var forgotten = createKey("Backup", logIn());
        var needed = createKey("Till", logIn());
        clock.advance(Duration.ofDays(8));
        var staleLogin = bearer(api.administratorToken());

        assertThat(recover(method).status()).isIn(200, 204);

        await().until(() -> !subjectsOf(SecurityChange.KEYS_ORPHANED).isEmpty());
        assertThat(subjectsOf(SecurityChange.KEYS_ORPHANED)).containsExactly("Backup", "Till");
        clock.advance(Duration.ofMinutes(6));
        assertThat(adopt(needed, staleLogin).outcome()).isEqualTo(STEP_UP);
        clock.advance(Duration.ofHours(23));
        assertThat(exchange(forgotten.text("key")).json().has("accessToken")).isTrue();
        var adopted = adopt(needed, bearer(api.administratorToken()));
        assertThat(adopted.json().propertyNames())
                .contains("adoptedBy")
                .doesNotContain("orphanedAt", "expiresAt");
        clock.advance(Duration.ofHours(1));
        assertThat(exchange(forgotten.text("key")).body()).isEqualTo("{}");
        assertThat(exchange(needed.text("key")).json().has("accessToken")).isTrue();
        assertThat(adopt(forgotten, bearer(api.administratorToken())).outcome())
                .isEqualTo("404 NOT_FOUND");
    }

    @Test
    void an_adoption_restores_the_planned_expiry_and_counts_as_recent_in_a_recovery() {
        var end = clock.instant().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
        var predecessor = aUserWith("ADMIN");
        var key =
                api.post(
                        "/api/keys",
                        Map.of("name", "Till", "roles", List.of("CELLAR"), "expiresAt", end),
                        bearer(api.login(predecessor.email(), PASSWORD).text("accessToken")));
        clock.advance(Duration.ofDays(8));
        setRole(predecessor, "SUPPORT");
        var login = logIn();

        var adopted = await().until(() -> adopt(key, login), it -> it.json().has("adoptedBy"));

        assertThat(adopted.text("expiresAt")).isEqualTo(end.toString());
        assertThat(subjectsOf(SecurityChange.KEY_ADOPTED)).containsExactly("Till");
        recover("new password");
        assertThat(exchange(key.text("key")).body()).isEqualTo("{}");
    }

    private Api.Response adopt(Api.Response key, String[] caller) {
        return api.post("/api/keys/" + key.text("id") + "/adoption", Map.of(), caller);
    }

    private Api.Response recover(String method) {
        var newPassword = "another horse staple";
        var colleague = bearer(api.administratorToken());
        return switch (method) {
            case "new password" ->
                    api.patch(
                            "/api/users/me",
                            Map.of("currentPassword", PASSWORD, "password", newPassword),
                            logIn());
            case "reset password" -> {
                api.post("/api/auth/password-resets", Map.of("email", owner.email()));
                yield api.put(
                        "/api/auth/password-resets",
                        Map.of(
                                "token",
                                events.tokens(owner.id()).getLast(),
                                "password",
                                newPassword));
            }
            case "reset two-factor authentication" -> {
                api.post("/api/users/me/two-factor", Map.of("password", PASSWORD), logIn());
                yield api.delete("/api/staff/" + owner.id() + "/two-factor", colleague);
            }
            case "lost role" -> api.delete("/api/staff/" + owner.id(), colleague);
            default ->
                    api.send(
                            "DELETE",
                            "/api/users/me",
                            Api.json(Map.of("password", PASSWORD)),
                            logIn());
        };
    }

    private Account aUserWith(String role) {
        var user = api.confirmed(api.aUser());
        setRole(user, role);
        return user;
    }

    private void setRole(Account user, String role) {
        jdbc.sql("update user_account set role = ? where id = ?::uuid")
                .params(role, user.id())
                .update();
    }

    private String[] logIn() {
        return bearer(api.login(owner.email(), PASSWORD).text("accessToken"));
    }

    private Api.Response createKey(String name, String[] caller) {
        return api.post("/api/keys", Map.of("name", name, "roles", List.of("CELLAR")), caller);
    }

    private Api.Response invite(String email, String role, String[] caller) {
        return api.post("/api/staff", Map.of("email", email, "role", role), caller);
    }

    private Api.Response exchange(String key) {
        return api.post(
                KeyExchange.PATH,
                new KeyExchange.Request(key),
                ServiceKeys.HEADER,
                TestTokens.SERVICE_KEY);
    }

    private List<SecurityChangeMade> notices() {
        return events.requests(owner.id()).stream()
                .filter(SecurityChangeMade.class::isInstance)
                .map(SecurityChangeMade.class::cast)
                .toList();
    }

    private List<String> subjectsOf(SecurityChange change) {
        return notices().stream()
                .filter(it -> it.change() == change)
                .flatMap(it -> it.subjects().stream())
                .toList();
    }
}
