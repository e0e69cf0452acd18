package com.winemall.gateway.ratelimit;

import com.winemall.gateway.client.Client;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// A token bucket rate limiter per customer and per IP address, checked in one Redis round trip.
/// While Redis is down or slow, each gateway falls back to [LocalTokenBucketStore] with the same
/// limits. Thread-safe.
@Component
public class RateLimiter {

    private final RedisTokenBucketStore buckets;
    private final RateLimitSettings settings;
    private final CircuitBreaker redis;
    private final LocalTokenBucketStore local = new LocalTokenBucketStore();
    private final Counter limitedLocally;

    RateLimiter(
            RedisTokenBucketStore buckets,
            RateLimitSettings settings,
            CircuitBreakerRegistry breakers,
            MeterRegistry meters) {
        this.buckets = buckets;
        this.settings = settings;
        this.redis = breakers.circuitBreaker("redis");
        this.limitedLocally =
                Counter.builder("winemall.limits.local")
                        .description("Requests that this gateway limited by itself, without Redis")
                        .register(meters);
    }

    /// @param credentials whether the request has a password to check
    public Mono<Permit> acquire(boolean credentials, Client client) {
        var limits = bucketsOf(client, credentials);
        return buckets.take(limits)
                .transform(CircuitBreakerOperator.of(redis))
                .onErrorResume(_ -> {
                    limitedLocally.increment();
                    return Mono.just(local.take(limits));
                })
                .map(RateLimiter::permit);
    }

    /// Like [#acquire], with in-memory buckets. Used on hot paths, where serving the request costs
    /// less than a Redis round trip.
    public Permit acquireLocally(Client client) {
        return permit(local.take(bucketsOf(client, false)));
    }

    /// Like [#acquireLocally], with a dedicated bucket for token refreshes. A refresh has no access
    /// token, so it would otherwise compete with all anonymous traffic from its IP address.
    public Permit acquireRefresh(Client client) {
        var address = new Limit("a:r:" + client.network(), settings.ordinary().address());
        return permit(local.take(List.of(address)));
    }

    /// Limits the new visitors of an address to the rate of one customer's requests, so that a
    /// single client cannot use up the admissions of the waiting room.
    public Permit acquireVisit(Client client) {
        var address = new Limit("a:v:" + client.network(), settings.ordinary().person());
        return permit(local.take(List.of(address)));
    }

    /// Rate-limits lookups of uncached API keys. The rate is that of password attempts, but the
    /// bucket is separate, so an invalid key cannot block logins.
    public Permit acquireKeyExchange(Client client) {
        var address = new Limit("a:k:" + client.network(), settings.credentials().address());
        var all = new Limit("k", settings.ordinary().address());
        return permit(local.take(List.of(address, all)));
    }

    private List<Limit> bucketsOf(Client client, boolean credentials) {
        var limits = credentials ? settings.credentials() : settings.ordinary();
        var kind = credentials ? "c" : "o";
        var address = new Limit("a:" + kind + ":" + client.group(), limits.address());
        return client.customer() == null
                ? List.of(address)
                : List.of(
                        address, new Limit("p:" + kind + ":" + client.customer(), limits.person()));
    }

    private static Permit permit(Duration wait) {
        return wait.isZero() ? new Permit.Granted() : new Permit.Denied(wait);
    }

    /// The result of a rate limit check.
    public sealed interface Permit {

        record Granted() implements Permit {}

        record Denied(Duration delay) implements Permit {}
    }
}
