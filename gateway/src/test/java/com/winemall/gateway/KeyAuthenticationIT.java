package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.tokens.KeyExchange;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;

@GatewayTest
class KeyAuthenticationIT {

    private final String key = newKey();
    private final String keyId = Client.newCustomer();
    private final String token = Tokens.of(keyId);
    private final AtomicInteger exchanges = new AtomicInteger();
    private final Client till;

    KeyAuthenticationIT(@LocalServerPort int port) {
        this.till = Client.of(port);
    }

    @BeforeEach
    void know_one_key() {
        FakeBackends.USERS.script(
                KeyExchange.PATH,
                body -> {
                    exchanges.incrementAndGet();
                    return Mono.just(
                            body.path("key").asString().equals(key)
                                    ? Map.of("accessToken", token)
                                    : Map.of());
                });
    }

    @AfterEach
    void reset_the_key() {
        FakeBackends.USERS.clearScripts();
    }

    @Test
    void services_get_an_access_token_in_place_of_the_key() {
        assertThat(call(key).received("Authorization")).isEqualTo("Bearer " + token);
        assertThat(call(key).body()).contains(token).doesNotContain(key);
        assertThat(exchanges).hasValue(1);
    }

    @Test
    void a_key_that_was_revoked_through_another_gateway_is_rejected() {
        assertThat(call(key).status()).isEqualTo(200);

        FakeBackends.USERS.revoke(keyId);

        await().until(() -> call(key).status() == 401);
    }

    @Test
    void guesses_are_limited_and_stop_neither_a_working_key_nor_a_login() {
        call(key);

        var statuses = Stream.generate(() -> call(newKey()).status()).limit(60).toList();

        assertThat(statuses).containsOnly(401, 429);
        assertThat(exchanges).hasValue(1 + Collections.frequency(statuses, 401));
        assertThat(call(key).status()).isEqualTo(200);
        assertThat(till.post("/api/auth/login").status()).isEqualTo(200);
    }

    @Test
    void a_failure_of_user_service_does_not_make_a_key_invalid() {
        FakeBackends.USERS.script(KeyExchange.PATH, _ -> Mono.just(List.of()));
        assertThat(call(key).status()).isEqualTo(503);

        know_one_key();

        await().until(() -> call(key).status() == 200);
    }

    private Client.Response call(String bearer) {
        return till.get("/api/orders/changes", "Authorization", "Bearer " + bearer);
    }

    private static String newKey() {
        return KeyExchange.PREFIX + "testing" + UUID.randomUUID();
    }
}
