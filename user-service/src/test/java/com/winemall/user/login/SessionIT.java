package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

@UserServiceTest
class SessionIT {

    private static final String[] HTTPS = {"X-Forwarded-Proto", "https"};

    private final Api api;
    private final TestClock clock;

    SessionIT(Api api, TestClock clock) {
        this.api = api;
        this.clock = clock;
    }

    @Test
    void a_login_sets_cookies_and_returns_no_token() {
        var response = login(api.confirmed(api.aUser()));

        assertThat(response.status()).isEqualTo(204);
        assertThat(response.body()).isEmpty();
        var cookies = cookies(response);
        assertThat(attributes(cookies))
                .isEqualTo(
                        Map.of(
                                "access",
                                "Path=/; Max-Age=900; HttpOnly; SameSite=Strict",
                                "refresh",
                                "Path=/api/session; Max-Age=2592000; HttpOnly;"
                                        + " SameSite=Strict",
                                "session",
                                "Path=/; Max-Age=2592000; SameSite=Strict",
                                "browser",
                                "Path=/api/session; Max-Age=34560000; HttpOnly;"
                                        + " SameSite=Strict"));
        assertThat(value(response, "session"))
                .isEqualTo("" + clock.instant().plusSeconds(900).getEpochSecond());
        assertThat(api.get("/api/users/me", bearer(value(response, "access"))).status())
                .isEqualTo(200);
    }

    @Test
    void over_https_the_cookies_are_secure_and_have_a_prefix() {
        var user = api.aUser();

        var response = login(user, HTTPS);
        var refreshed = refresh("__Secure-refresh=" + value(response, "__Secure-refresh"), HTTPS);

        assertThat(refreshed.status()).isEqualTo(204);
        assertThat(attributes(cookies(refreshed)))
                .isEqualTo(
                        Map.of(
                                "__Host-access",
                                "Path=/; Max-Age=900; Secure; HttpOnly; SameSite=Strict",
                                "__Secure-refresh",
                                "Path=/api/session; Max-Age=2592000; Secure; HttpOnly;"
                                        + " SameSite=Strict",
                                "session",
                                "Path=/; Max-Age=2592000; Secure; SameSite=Strict"));
    }

    @Test
    void a_rejected_login_is_the_same_problem_as_at_the_token_api_and_sets_nothing() {
        var user = api.aUser();

        var rejected = api.post("/api/session", Map.of("email", user.email(), "password", "wrong"));

        assertThat(rejected.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(cookies(rejected)).isEmpty();
    }

    @Test
    void a_browser_that_has_logged_in_before_does_not_wait_for_others_in_its_network() {
        var user = api.confirmed(api.aUser());
        var other = api.confirmed(api.aUser());
        var known = "browser=" + value(login(user), "browser");
        var strange = "browser=" + value(login(other), "browser");
        for (int i = 0; i < 5; i++) {
            api.login(user.email(), "wrong");
        }

        assertThat(login(user).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(login(user, "Cookie", strange).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(login(user, "Cookie", known + "x").outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(login(user, "Cookie", known).status()).isEqualTo(204);
    }

    @Test
    void an_unconfirmed_account_does_not_make_the_browser_known_for_its_address() {
        assertThat(cookies(login(api.aUser()))).containsOnlyKeys("access", "refresh", "session");
    }

    @Test
    void a_refresh_retried_within_thirty_seconds_gets_the_same_refresh_token() {
        var first = value(login(api.aUser()), "refresh");
        var response = refresh("refresh=" + first);
        clock.advance(Duration.ofSeconds(29));

        var repeated = refresh("refresh=" + first);

        assertThat(repeated.status()).isEqualTo(204);
        assertThat(value(repeated, "refresh")).isEqualTo(value(response, "refresh"));
        assertThat(refresh("refresh=" + value(repeated, "refresh")).status()).isEqualTo(204);
    }

    @Test
    void two_tabs_that_refresh_at_once_stay_logged_in() {
        var token = value(login(api.aUser()), "refresh");

        var responses = AtOnce.run(12, _ -> refresh("refresh=" + token));

        assertThat(responses).extracting(Api.Response::status).containsOnly(204);
        var successors = responses.stream().map(response -> value(response, "refresh")).distinct();
        assertThat(successors).singleElement().isNotEqualTo(token);
    }

    @Test
    void reusing_an_older_refresh_token_ends_the_login() {
        var late = value(login(api.aUser()), "refresh");
        refresh("refresh=" + late);
        clock.advance(Duration.ofSeconds(30));
        var first = value(login(api.aUser()), "refresh");
        var second = value(refresh("refresh=" + first), "refresh");
        var third = value(refresh("refresh=" + second), "refresh");

        assertThat(refresh("refresh=" + late).outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(refresh("refresh=" + first).outcome()).isEqualTo("401 REFRESH_REUSED");
        assertThat(refresh("refresh=" + third).outcome()).isEqualTo("401 REFRESH_REUSED");
    }

    @Test
    void the_token_api_rejects_every_used_refresh_token() {
        var token = value(login(api.aUser()), "refresh");
        refresh("refresh=" + token);

        assertThat(api.refresh(token).outcome()).isEqualTo("401 REFRESH_REUSED");
    }

    @Test
    void a_rejected_refresh_clears_the_cookies() {
        var rejected = refresh("refresh=never-issued");
        var without = api.post("/api/session/refresh", "");

        assertThat(rejected.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(without.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(cookies(rejected).values()).hasSize(3).allMatch(SessionIT::isCleared);
        assertThat(cookies(without).values()).hasSize(3).allMatch(SessionIT::isCleared);
    }

    @Test
    void a_logout_ends_the_login_and_clears_the_cookies() {
        var token = value(login(api.aUser()), "refresh");

        var response = api.delete("/api/session", "Cookie", "refresh=" + token);

        assertThat(response.status()).isEqualTo(204);
        assertThat(cookies(response).values()).hasSize(3).allMatch(SessionIT::isCleared);
        assertThat(refresh("refresh=" + token).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.delete("/api/session").status()).isEqualTo(204);
    }

    @Test
    void a_new_login_of_a_browser_ends_the_one_that_it_replaces() {
        var user = api.aUser();
        var first = login(user);

        var second = login(user, "Cookie", "refresh=" + value(first, "refresh"));

        assertThat(api.isRevoked(value(first, "access"))).isTrue();
        assertThat(api.isRevoked(value(second, "access"))).isFalse();
        assertThat(api.isRevoked(user.accessToken())).isFalse();
    }

    private Api.Response login(Api.Account user, String... headers) {
        return api.post(
                "/api/session", Map.of("email", user.email(), "password", PASSWORD), headers);
    }

    private Api.Response refresh(String cookie, String... headers) {
        return headers.length == 0
                ? api.post("/api/session/refresh", "", "Cookie", cookie)
                : api.post("/api/session/refresh", "", "Cookie", cookie, headers[0], headers[1]);
    }

    private static Map<String, String> cookies(Api.Response response) {
        var cookies = new TreeMap<String, String>();
        for (var cookie : response.headers().allValues("Set-Cookie")) {
            var parts = cookie.split("=", 2);
            cookies.put(parts[0], parts[1]);
        }
        return cookies;
    }

    private static String value(Api.Response response, String name) {
        return cookies(response).get(name).split(";", 2)[0];
    }

    /// Without `Expires`, which repeats `Max-Age`.
    private static Map<String, String> attributes(Map<String, String> cookies) {
        var attributes = new TreeMap<String, String>();
        cookies.forEach((name, cookie) ->
                attributes.put(name, cookie.split("; ", 2)[1].replaceAll("Expires=[^;]*; ", "")));
        return attributes;
    }

    private static boolean isCleared(String cookie) {
        return cookie.startsWith(";") && cookie.contains("Max-Age=0");
    }
}
