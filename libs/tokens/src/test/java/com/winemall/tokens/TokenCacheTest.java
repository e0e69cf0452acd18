package com.winemall.tokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jwt.Jwt;

class TokenCacheTest {

    private final TestClock clock = new TestClock(Instant.now());

    @Test
    void each_token_of_many_visitors_is_cached_with_its_own_claims() {
        var cache = new TokenCache(clock);

        var visitors = add(cache, "customer", 45_000, Duration.ofMinutes(15));

        assertThat(visitors).allMatch(token -> cache.get(token).getSubject().equals(token));
        assertThat(cache.get("stranger")).isNull();
    }

    @Test
    void a_full_cache_keeps_new_tokens_however_often_earlier_ones_were_seen() {
        var cache = new TokenCache(1_000, clock);
        var earlier = add(cache, "earlier", 1_000, Duration.ofMinutes(10));
        IntStream.range(0, 5).forEach(_ -> earlier.forEach(cache::get));

        var waiting = add(cache, "waiting", 900, Duration.ofMinutes(15));

        assertThat(waiting).allMatch(token -> cache.get(token) != null);
        assertThat(cache.size()).isLessThanOrEqualTo(1_000);
    }

    @Test
    void expired_tokens_are_removed_without_a_further_request() {
        var cache = new TokenCache(clock);

        add(cache, "valid", 1, Duration.ofMinutes(15));
        add(cache, "expiring", 10, Duration.ofMillis(200));

        await().until(() -> cache.size() == 1);
    }

    private List<String> add(TokenCache cache, String prefix, int count, Duration validFor) {
        var tokens = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        for (var token : tokens) {
            cache.put(
                    Jwt.withTokenValue(token)
                            .header("alg", "ES256")
                            .subject(token)
                            .expiresAt(clock.instant().plus(validFor))
                            .build());
        }
        return tokens;
    }
}
