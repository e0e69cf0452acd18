package com.winemall.gateway.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.routing.ServiceClient.Response;
import com.winemall.tokens.KeyExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

class ApiKeyTokenExchangerTest {

    private final List<String> used = new ArrayList<>();
    private Response response = token("first");
    private Duration now = Duration.ZERO;
    private int exchanges;

    private final ApiKeyTokenExchanger keys =
            new ApiKeyTokenExchanger(
                    _ -> {
                        exchanges++;
                        return Mono.just(response);
                    },
                    token -> {
                        used.add(token);
                        return Mono.just(new Identity.Anonymous());
                    },
                    () -> now.toNanos(),
                    JsonMapper.shared());

    @Test
    void a_token_is_refreshed_after_a_minute_while_the_old_one_serves_the_request() {
        callAt(0);
        response = token("second");

        callAt(59);
        callAt(60);
        callAt(61);

        assertThat(used).containsExactly("first", "first", "first", "second");
        assertThat(exchanges).isEqualTo(2);
    }

    @Test
    void a_failed_refresh_keeps_the_token_but_not_beyond_its_lifetime() {
        callAt(0);
        response = new Response(503, "");

        callAt(60);
        callAt(61);

        assertThat(used).containsExactly("first", "first", "first");
        assertThat(exchanges).isEqualTo(2);
        assertThat(callAt(KeyExchange.TOKEN_LIFETIME.toSeconds()))
                .isInstanceOf(Identity.KeysUnavailable.class);
    }

    @Test
    void a_rejected_refresh_ends_the_key() {
        callAt(0);
        response = new Response(200, "{}");

        callAt(60);

        assertThat(callAt(61)).isInstanceOf(Identity.InvalidToken.class);
    }

    private Identity callAt(long second) {
        now = Duration.ofSeconds(second);
        return keys.identify(KeyExchange.PREFIX + "testing").block();
    }

    private static Response token(String token) {
        return new Response(200, "{\"accessToken\":\"%s\"}".formatted(token));
    }
}
