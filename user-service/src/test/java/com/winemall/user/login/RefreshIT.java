package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.tokens.Revocation;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import com.winemall.user.token.AccessTokenIssuer;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class RefreshIT {

    private static final Duration LIFETIME = Duration.ofDays(30);

    private final Api api;
    private final TestClock clock;
    private final JdbcClient jdbc;

    RefreshIT(Api api, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void users_see_their_logins() {
        var user = api.aUser();
        api.logout(user.refreshToken());
        api.login(user.email(), Api.PASSWORD);

        var logins = api.get("/api/users/me/logins", user.bearer()).json();

        assertThat(logins).hasSize(2);
        assertThat(logins).filteredOn(login -> login.has("endedAt")).hasSize(1);
    }

    @Test
    void a_refresh_token_gets_new_tokens_and_is_used_up() {
        var user = api.aUser();

        var refreshed = api.refresh(user.refreshToken());

        assertThat(refreshed.status()).isEqualTo(200);
        assertThat(refreshed.json().propertyNames())
                .containsExactlyInAnyOrder("accessToken", "tokenType", "expiresIn", "refreshToken");
        assertThat(refreshed.text("refreshToken")).isNotEqualTo(user.refreshToken());
        assertThat(api.get("/api/users/me", bearer(refreshed.text("accessToken"))).text("id"))
                .isEqualTo(user.id());
    }

    @Test
    void reusing_a_refresh_token_ends_that_login_only() {
        var user = api.aUser();
        var otherLogin = api.login(user.email(), PASSWORD).text("refreshToken");
        var second = api.refresh(user.refreshToken()).text("refreshToken");
        var third = api.refresh(second).text("refreshToken");

        var reused = api.refresh(user.refreshToken());

        assertThat(reused.outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(api.isRevoked(user.accessToken())).isTrue();
        assertThat(api.refresh(second).outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(api.refresh(third).outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(api.refresh(third).outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(api.refresh(otherLogin).status()).isEqualTo(200);
    }

    @Test
    void concurrent_refreshes_with_one_token_end_the_login() {
        var user = api.aUser();

        var responses = AtOnce.run(12, _ -> api.refresh(user.refreshToken()));

        assertThat(responses.stream().map(Api.Response::outcome))
                .containsOnlyOnce("200")
                .containsOnly("200", "401 REFRESH_REUSED");
        var winner =
                responses.stream()
                        .filter(response -> response.status() == 200)
                        .findFirst()
                        .orElseThrow();
        assertThat(api.refresh(winner.text("refreshToken")).outcome())
                .isEqualTo("401 REFRESH_REUSED");
    }

    @Test
    void an_unknown_refresh_token_is_rejected() {
        assertThat(api.refresh("never issued").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh("").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh("' or true --").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh("x".repeat(100_000)).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(api.aUser().accessToken()).outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.post("/api/auth/refresh", "{}").outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(api.send("POST", "/api/auth/refresh", BodyPublishers.noBody()).outcome())
                .isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void a_refresh_token_expires_and_its_successor_has_the_full_lifetime() {
        var user = api.aUser();
        clock.advance(LIFETIME.minusSeconds(1));
        var second = api.refresh(user.refreshToken());
        assertThat(second.status()).isEqualTo(200);
        clock.advance(LIFETIME.minusSeconds(1));
        var third = api.refresh(second.text("refreshToken"));
        assertThat(third.status()).isEqualTo(200);

        clock.advance(LIFETIME);

        assertThat(api.refresh(third.text("refreshToken")).outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void a_customers_login_ends_after_ninety_days_however_often_it_is_refreshed() {
        var token = api.aUser().refreshToken();
        for (int i = 0; i < 3; i++) {
            clock.advance(LIFETIME.minusSeconds(1));
            token = api.refresh(token).text("refreshToken");
        }

        clock.advance(Duration.ofSeconds(3));

        assertThat(api.refresh(token).outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void a_login_of_staff_ends_after_twelve_hours() {
        var first = api.login("admin@winemall.local", "winemall-admin").text("refreshToken");
        clock.advance(Duration.ofHours(12).minusSeconds(1));
        var last = api.refresh(first).text("refreshToken");

        clock.advance(Duration.ofSeconds(1));

        assertThat(api.refresh(last).outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void a_logout_revokes_the_access_tokens_of_that_login_only() {
        var user = api.aUser();
        var refreshed = api.refresh(user.refreshToken());
        var otherLogin = api.login(user.email(), PASSWORD);

        api.logout(refreshed.text("refreshToken"));

        assertThat(api.isRevoked(user.accessToken())).isTrue();
        assertThat(api.isRevoked(refreshed.text("accessToken"))).isTrue();
        assertThat(api.isRevoked(otherLogin.text("accessToken"))).isFalse();
    }

    @Test
    void a_logout_is_listed_until_its_access_tokens_have_expired() {
        var user = api.aUser();
        api.logout(user.refreshToken());
        assertThat(api.revocations(user.id(), "?seconds=10")).hasSize(1);

        clock.advance(AccessTokenIssuer.LIFETIME.plusMinutes(1));
        assertThat(api.revocations(user.id(), "?seconds=10")).isEmpty();
        assertThat(api.isRevoked(user.accessToken())).isTrue();

        clock.advance(Duration.ofMinutes(5));
        assertThat(api.revocations(user.id(), "")).isEmpty();
    }

    @Test
    void many_logouts_of_a_user_all_count_and_take_limited_room() {
        var user = api.aUser();
        var loggedOut = new ArrayList<String>();

        for (int i = 0; i < Revocation.LOGINS_MAX + 2; i++) {
            var login = api.login(user.email(), PASSWORD);
            api.logout(login.text("refreshToken"));
            loggedOut.add(login.text("accessToken"));
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(api.revocations(user.id(), ""))
                .singleElement()
                .satisfies(it -> assertThat(it.logins()).hasSize(Revocation.LOGINS_MAX));
        assertThat(loggedOut).allMatch(api::isRevoked);
        assertThat(api.isRevoked(api.refresh(user.refreshToken()).text("accessToken"))).isFalse();
    }

    @Test
    void logging_out_twice_has_one_effect() {
        var user = api.aUser();
        var second = api.refresh(user.refreshToken()).text("refreshToken");
        var otherLogin = api.login(user.email(), PASSWORD).text("refreshToken");

        assertThat(api.logout(second).status()).isEqualTo(204);
        assertThat(api.logout(second).status()).isEqualTo(204);
        assertThat(api.logout(second).body()).isEmpty();

        assertThat(api.refresh(second).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(user.refreshToken()).outcome())
                .as("it was spent before")
                .isEqualTo("401 REFRESH_REUSED");
        assertThat(api.refresh(otherLogin).status()).isEqualTo(200);
        assertThat(api.logout("never issued").status()).isEqualTo(204);
        assertThat(api.post("/api/auth/logout", "{}").outcome()).isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void a_changed_name_is_in_the_next_access_token() {
        var user = api.aUser();
        api.patch("/api/users/me", Map.of("name", "Bora 🍷"), user.bearer());

        var token = api.refresh(user.refreshToken()).text("accessToken");

        var claims =
                new String(
                        Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]),
                        StandardCharsets.UTF_8);
        assertThat(claims).contains("\"name\":\"Bora 🍷\"");
    }

    @Test
    void the_database_contains_no_usable_refresh_tokens() {
        var user = api.aUser();
        var bytes = Base64.getUrlDecoder().decode(user.refreshToken());

        var rows =
                jdbc.sql(
                                """
                                select octet_length(t.token_hash) as length,
                                       t.token_hash = sha256(convert_to(:token, 'UTF8')) as hashed
                                from refresh_token t
                                join refresh_family f on f.id = t.family_id
                                where f.customer_id = :id
                                """)
                        .param("token", user.refreshToken())
                        .param("id", UUID.fromString(user.id()))
                        .query((row, _) -> row.getInt("length") + " " + row.getBoolean("hashed"))
                        .list();

        assertThat(bytes).hasSize(32);
        assertThat(rows).containsExactly("32 true");
    }
}
