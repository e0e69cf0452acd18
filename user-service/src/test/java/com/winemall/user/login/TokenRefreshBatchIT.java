package com.winemall.user.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import com.winemall.user.session.SessionRepository.Use;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@UserServiceTest
class TokenRefreshBatchIT {

    private final TokenRefreshHandler handler;
    private final Api api;
    private final TestClock clock;
    private final JdbcClient jdbc;

    TokenRefreshBatchIT(TokenRefreshHandler handler, Api api, TestClock clock, JdbcClient jdbc) {
        this.handler = handler;
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void each_refresh_of_a_batch_gets_its_own_response() {
        var anna = api.aUser();
        var bert = api.aUser();
        var robbed = api.aUser();
        api.refresh(robbed.refreshToken());
        clock.advance(Duration.ofSeconds(30));

        var replies =
                refresh(
                        0,
                        List.of(
                                anna.refreshToken(),
                                "",
                                robbed.refreshToken(),
                                bert.refreshToken(),
                                anna.refreshToken()));

        assertThat(outcomes(replies))
                .containsExactly("204", "401 BAD_CREDENTIALS", "401 REFRESH_REUSED", "204", "204");
        assertThat(userOf(replies.get(0))).isEqualTo(anna.id());
        assertThat(userOf(replies.get(3))).isEqualTo(bert.id());
        assertThat(successorIn(replies.get(4))).isEqualTo(successorIn(replies.get(0)));
        assertThat(successorIn(replies.get(2))).isEmpty();
        assertThat(api.isRevoked(robbed.accessToken())).isTrue();
        assertThat(userOf(refresh(0, List.of(successorIn(replies.get(3)))).get(0)))
                .isEqualTo(bert.id());
    }

    @Test
    void the_wait_at_the_gateway_does_not_make_a_retry_look_like_theft() {
        var token = List.of(api.aUser().refreshToken());
        refresh(0, token);
        clock.advance(Duration.ofSeconds(45));

        assertThat(outcomes(refresh(16_000, token))).containsExactly("204");
        assertThat(outcomes(refresh(15_000, token))).containsExactly("401 REFRESH_REUSED");
    }

    @Test
    void a_retry_with_the_same_key_gets_the_same_successor_however_late_it_comes() {
        var token = api.aUser().refreshToken();
        var lost = refreshWithKey("owner", token);
        clock.advance(Duration.ofHours(1));

        var retried = refreshWithKey("owner", token);

        assertThat(outcomes(retried)).containsExactly("204");
        assertThat(successorIn(retried.get(0))).isEqualTo(successorIn(lost.get(0)));
        assertThat(outcomes(refreshWithKey("next", successorIn(retried.get(0)))))
                .containsExactly("204");
        assertThat(outcomes(refreshWithKey("owner", token)))
                .as("the successor has been used")
                .containsExactly("401 REFRESH_REUSED");
    }

    @Test
    void a_spent_token_with_another_key_or_none_ends_the_login() {
        var anna = api.aUser();
        var bert = api.aUser();
        refreshWithKey("thief", anna.refreshToken());
        refreshWithKey("owner", bert.refreshToken());
        clock.advance(Duration.ofSeconds(30));

        assertThat(outcomes(refreshWithKey("owner", anna.refreshToken())))
                .containsExactly("401 REFRESH_REUSED");
        assertThat(outcomes(refresh(0, List.of(bert.refreshToken()))))
                .containsExactly("401 REFRESH_REUSED");

        assertThat(api.isRevoked(anna.accessToken())).isTrue();
        assertThat(outcomes(refreshWithKey("owner", bert.refreshToken())))
                .as("the key does not revive the login")
                .containsExactly("401 REFRESH_REUSED");
    }

    @Test
    void batches_with_the_same_tokens_at_once_end_no_login() {
        var tokens = Stream.generate(() -> api.aUser().refreshToken()).limit(3).toList();

        var batches = AtOnce.run(6, i -> refresh(0, i % 2 == 0 ? tokens : tokens.reversed()));

        assertThat(batches).flatMap(TokenRefreshBatchIT::outcomes).hasSize(18).containsOnly("204");
    }

    @Test
    void batches_that_end_the_same_logins_in_opposite_orders_do_not_deadlock() {
        var first = Stream.generate(() -> api.aUser().refreshToken()).limit(4).toList();
        var second = refresh(0, first).valueStream().map(TokenRefreshBatchIT::successorIn).toList();
        refresh(0, second);

        // The controller would hide a deadlock, by refreshing each login alone.
        var batches = AtOnce.run(2, i -> handler.refresh(uses(i == 0 ? first : second.reversed())));

        assertThat(batches.stream().flatMap(List::stream))
                .hasSize(8)
                .hasOnlyElementsOfType(TokenRefreshHandler.Outcome.Rejected.class);
    }

    @Test
    void a_refresh_that_cannot_be_stored_fails_alone_and_keeps_its_cookies() {
        var faulty = api.aUser().refreshToken();
        api.refresh(faulty);
        // Its successor exists already, so it cannot be inserted again.
        jdbc.sql("update refresh_token set spent_at = null where token_hash = :hash")
                .param("hash", Sha256.of(faulty))
                .update();

        var replies = refresh(0, List.of(faulty, api.aUser().refreshToken()));

        assertThat(outcomes(replies)).containsExactly("500 INTERNAL_ERROR", "204");
        assertThat(replies.get(0).get("cookies")).isEmpty();
    }

    @Test
    void a_batch_needs_the_service_key() {
        assertThat(api.post("/batches/token-refreshes", List.of()).status()).isEqualTo(401);
    }

    private JsonNode refresh(long waitedMillis, List<String> tokens) {
        var batch =
                tokens.stream()
                        .map(it -> Map.of("token", it, "https", true, "waitedMillis", waitedMillis))
                        .toList();
        return send(batch);
    }

    private JsonNode refreshWithKey(String key, String token) {
        return send(List.of(Map.of("token", token, "key", key, "https", true, "waitedMillis", 0)));
    }

    private JsonNode send(List<?> batch) {
        return api.post(
                        "/batches/token-refreshes",
                        batch,
                        ServiceKeys.HEADER,
                        TestTokens.SERVICE_KEY)
                .json();
    }

    private static List<String> outcomes(JsonNode replies) {
        return replies.valueStream()
                .map(reply -> {
                    var problem = JsonMapper.shared().readTree(reply.get("body").asString());
                    return (reply.get("status") + " " + problem.path("code").asString("")).strip();
                })
                .toList();
    }

    private String userOf(JsonNode reply) {
        return api.get("/api/users/me", Api.bearer(cookie(reply, "__Host-access"))).text("id");
    }

    private static String successorIn(JsonNode reply) {
        return cookie(reply, "__Secure-refresh");
    }

    private static String cookie(JsonNode reply, String name) {
        return reply.get("cookies")
                .valueStream()
                .map(cookie -> cookie.asString().split("[=;]", 3))
                .filter(parts -> parts[0].equals(name))
                .findFirst()
                .orElseThrow()[1];
    }

    private static List<Use> uses(List<String> tokens) {
        return tokens.stream()
                .map(it -> new Use(new Secret(it), false, Duration.ZERO, null))
                .toList();
    }
}
