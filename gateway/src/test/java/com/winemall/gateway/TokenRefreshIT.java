package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

@GatewayTest
class TokenRefreshIT {

    private static final String PATH = "/api/session/refresh";
    private static final String BATCHES = "/batches/token-refreshes";

    private final List<JsonNode> batches = new CopyOnWriteArrayList<>();
    private final int port;

    TokenRefreshIT(@LocalServerPort int port) {
        this.port = port;
    }

    @BeforeEach
    void respondToBatches() {
        FakeBackends.USERS.script(
                BATCHES,
                batch -> {
                    batches.add(batch);
                    return Mono.just(batch.valueStream().map(TokenRefreshIT::replyTo).toList());
                });
    }

    @AfterEach
    void reset() {
        FakeBackends.USERS.clearScripts();
    }

    @Test
    void many_browsers_behind_one_address_share_batches_and_each_browser_gets_its_own_cookies() {
        var responses = refreshAtOnce(Client.of(port), 30);

        for (int i = 0; i < responses.size(); i++) {
            assertThat(responses.get(i).status()).isEqualTo(204);
            assertThat(responses.get(i).header("Set-Cookie"))
                    .isEqualTo("refresh=after-" + i + ", https=false");
            assertThat(responses.get(i).header("Cache-Control")).isEqualTo("no-store");
        }
        assertThat(batches).hasSizeLessThan(30);
        assertThat(batches.stream().flatMap(JsonNode::valueStream))
                .hasSize(30)
                .anyMatch(refresh -> refresh.get("waitedMillis").asLong() > 0);
    }

    @Test
    void only_a_well_formed_idempotency_key_is_passed_on() {
        for (var key : List.of("0123456789-abcdef", "short")) {
            Client.of(port)
                    .post(
                            PATH,
                            "Cookie",
                            "refresh=r",
                            "Sec-Fetch-Site",
                            "same-origin",
                            "Idempotency-Key",
                            key);
        }

        assertThat(batches)
                .extracting(batch -> batch.get(0).path("key").stringValueOpt().orElse("none"))
                .containsExactly("0123456789-abcdef", "none");
    }

    @Test
    void an_address_has_a_rate_limit() {
        var responses = refreshAtOnce(Client.of(port), 80);

        assertThat(responses).extracting(Client.Response::status).containsOnly(204, 429);
        assertThat(refresh(Client.of(port), "other").status()).isEqualTo(204);
    }

    @Test
    void over_https_only_the_secure_cookie_counts() {
        var response =
                Client.of(port)
                        .post(
                                PATH,
                                "Cookie",
                                "refresh=plain; __Secure-refresh=secure",
                                "X-Forwarded-Proto",
                                "https",
                                "Sec-Fetch-Site",
                                "same-origin");

        assertThat(response.header("Set-Cookie")).isEqualTo("refresh=after-secure, https=true");
    }

    @Test
    void another_site_cannot_refresh_a_login() {
        var response =
                Client.of(port).post(PATH, "Cookie", "refresh=r", "Sec-Fetch-Site", "cross-site");

        assertThat(response.status()).isEqualTo(403);
        assertThat(batches).isEmpty();
    }

    @Test
    void a_cookie_that_is_no_token_is_routed_instead_of_being_queued() {
        assertThat(refresh(Client.of(port), "x".repeat(65)).status()).isEqualTo(200);
        assertThat(batches).isEmpty();
    }

    @Test
    void visitors_do_not_use_up_the_refreshes_of_their_address() {
        var client = Client.of(port);
        assertThat(IntStream.range(0, 80).map(_ -> client.get("/api/live").status())).contains(429);

        assertThat(refreshAtOnce(client, 10)).extracting(Client.Response::status).containsOnly(204);
    }

    @Test
    void a_rejection_is_passed_on() {
        var response = refresh(Client.of(port), "unknown");

        assertThat(response.status()).isEqualTo(401);
        assertThat(response.code()).isEqualTo("BAD_CREDENTIALS");
        assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(response.header("Set-Cookie")).isEqualTo("refresh=");
    }

    @Test
    void failed_batches_leave_the_cookies_alone_and_do_not_stop_the_queue() {
        FakeBackends.USERS.script(BATCHES, _ -> Mono.just(List.of()));

        for (int i = 0; i < 5; i++) {
            var response = refresh(Client.of(port), "r");
            assertThat(response.status()).isEqualTo(503);
            assertThat(response.header("Set-Cookie")).isEmpty();
        }

        respondToBatches();
        assertThat(refresh(Client.of(port), "r").status()).isEqualTo(204);
    }

    private static List<Client.Response> refreshAtOnce(Client client, int browsers) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var sent =
                    IntStream.range(0, browsers)
                            .mapToObj(i ->
                                    CompletableFuture.supplyAsync(
                                            () -> refresh(client, "" + i), threads))
                            .toList();
            return sent.stream().map(CompletableFuture::join).toList();
        }
    }

    private static Client.Response refresh(Client client, String token) {
        return client.post(PATH, "Cookie", "refresh=" + token, "Sec-Fetch-Site", "same-origin");
    }

    private static Reply replyTo(JsonNode refresh) {
        var token = refresh.get("token").asString();
        return token.equals("unknown")
                ? new Reply(401, List.of("refresh="), "{\"code\":\"BAD_CREDENTIALS\"}")
                : new Reply(
                        204,
                        List.of("refresh=after-" + token, "https=" + refresh.get("https")),
                        "");
    }

    private record Reply(int status, List<String> cookies, String body) {}
}
