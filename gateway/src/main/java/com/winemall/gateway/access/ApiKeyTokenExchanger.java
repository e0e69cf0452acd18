package com.winemall.gateway.access;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.tokens.KeyExchange;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Exchanges API keys for JWTs (token exchange), so that services handle only one kind of
/// credential. These tokens are verified and revoked like users' tokens (ADR 47).
@Component
class ApiKeyTokenExchanger {

    private static final Logger log = LoggerFactory.getLogger(ApiKeyTokenExchanger.class);

    private static final Upstream USER_SERVICE =
            new Upstream(UpstreamService.USER_SERVICE, TimeoutProfile.LIVE);
    private static final int KEYS_MAX = 10_000;

    /// Refresh-ahead: a token is refreshed long before it expires, so its key survives a
    /// user-service outage.
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

    private final Function<byte[], Mono<ServiceClient.Response>> userService;
    private final Function<String, Mono<Identity>> verifier;
    private final Ticker ticker;
    private final JsonMapper json;

    /// Rejections are cached too (negative caching), so an integration that retries a revoked key
    /// does not exhaust the rate limit of its IP address.
    private final AsyncCache<String, Exchanged> cache;

    @Autowired
    ApiKeyTokenExchanger(
            ServiceClient serviceClient, Authenticator authenticator, JsonMapper json) {
        this(
                body -> serviceClient.post(USER_SERVICE, KeyExchange.PATH, Map.of(), body),
                authenticator::verify,
                Ticker.systemTicker(),
                json);
    }

    ApiKeyTokenExchanger(
            Function<byte[], Mono<ServiceClient.Response>> userService,
            Function<String, Mono<Identity>> verifier,
            Ticker ticker,
            JsonMapper json) {
        this.userService = userService;
        this.verifier = verifier;
        this.ticker = ticker;
        this.json = json;
        this.cache =
                Caffeine.newBuilder()
                        .ticker(ticker)
                        .maximumSize(KEYS_MAX)
                        .expireAfterWrite(KeyExchange.TOKEN_LIFETIME.minusMinutes(1))
                        .buildAsync();
    }

    /// Whether the result for this key is cached.
    boolean isCached(String key) {
        return cache.asMap().containsKey(key);
    }

    Mono<Identity> identify(String key) {
        // Concurrent requests share the call, so a client that disconnects must not cancel it.
        return Mono.fromFuture(cache.get(key, (_, _) -> exchange(key).toFuture()), true)
                .flatMap(exchanged -> identify(key, exchanged))
                .defaultIfEmpty(new Identity.KeysUnavailable());
    }

    private Mono<Identity> identify(String key, Exchanged exchanged) {
        var token = exchanged.token();
        if (token == null) {
            return Mono.just(new Identity.InvalidToken());
        }
        if (exchanged.claimRefresh(ticker.read())) {
            exchange(key).subscribe(refreshed -> cache.synchronous().put(key, refreshed));
        }
        return verifier.apply(token);
    }

    /// Completes empty if user-service does not respond. That result is not cached.
    private Mono<Exchanged> exchange(String key) {
        var body = json.writeValueAsBytes(new KeyExchange.Request(key));
        return userService
                .apply(body)
                .map(this::read)
                .doOnError(failure ->
                        log.atWarn()
                                .addKeyValue("reason", failure.toString())
                                .log("API key exchange failed"))
                .onErrorComplete();
    }

    private Exchanged read(ServiceClient.Response response) {
        if (!response.isOk()) {
            throw new IllegalStateException("user-service returned status " + response.status());
        }
        var result = json.readValue(response.body(), KeyExchange.Response.class);
        return new Exchanged(result.accessToken(), new AtomicLong(ticker.read()));
    }

    /// @param token the access token; null if the key was rejected
    private record Exchanged(@Nullable String token, AtomicLong requestedAtNanos) {

        /// Returns true for one request in each interval.
        boolean claimRefresh(long now) {
            long requestedAt = requestedAtNanos.get();
            return now - requestedAt >= REFRESH_INTERVAL.toNanos()
                    && requestedAtNanos.compareAndSet(requestedAt, now);
        }
    }
}
