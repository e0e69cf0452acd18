package com.winemall.gateway.ratelimit;

import com.winemall.gateway.ratelimit.RateLimitSettings.Bucket;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Token buckets for each customer and each address, checked with one call to Redis. The same call
/// finds deleted accounts. While Redis is down or slow, requests go on without limits.
@Component
public class RateLimiter {

    /// An attribute of requests that have their permit already.
    public static final String GRANTED = RateLimiter.class.getName();

    private static final Logger log = LoggerFactory.getLogger(RateLimiter.class);

    private static final int IPV6_NETWORK_BYTES = 8;

    /// At least as long as any access token is valid.
    private static final Duration CLOSED_FOR = Duration.ofHours(1);

    private final TokenBuckets buckets;
    private final RateLimitSettings settings;
    private final CircuitBreaker redis;
    private final Counter skipped;

    RateLimiter(
            TokenBuckets buckets,
            RateLimitSettings settings,
            CircuitBreakerRegistry breakers,
            MeterRegistry meters) {
        this.buckets = buckets;
        this.settings = settings;
        this.redis = breakers.circuitBreaker("redis");
        this.skipped =
                Counter.builder("winemall.limits.skipped")
                        .description("Requests without rate limits, because Redis did not respond")
                        .register(meters);
    }

    /// @param credentials whether the requests have passwords to check
    /// @return one for each of the clients, which have sent a request each
    public Mono<List<Permit>> acquire(boolean credentials, List<Client> clients) {
        var limits = credentials ? settings.credentials() : settings.ordinary();
        var kind = credentials ? "c" : "o";
        List<String> keys = new ArrayList<>();
        List<String> arguments = new ArrayList<>();
        for (var client : clients) {
            add(keys, arguments, "a:" + kind + ":" + network(client.address()), limits.address());
            if (client.customer() != null) {
                add(keys, arguments, person(kind, client.customer()), limits.person());
            }
        }
        clients.forEach(client -> arguments.add(client.customer() == null ? "1" : "2"));
        return buckets.take(keys, arguments)
                .transform(CircuitBreakerOperator.of(redis))
                .onErrorResume(_ -> {
                    skipped.increment(clients.size());
                    return Mono.just(Collections.nCopies(clients.size(), 0L));
                })
                .map(waits -> waits.stream().map(RateLimiter::permit).toList());
    }

    private static Permit permit(long micros) {
        if (micros < 0) {
            return new Permit.AccountClosed();
        }
        return micros == 0
                ? new Permit.Granted()
                : new Permit.Later(Duration.of(micros, ChronoUnit.MICROS));
    }

    /// Refuses the access tokens of a deleted account, which are still valid for some minutes.
    public Mono<Void> closeAccount(String customer) {
        return buckets.close(key(person("o", customer)), CLOSED_FOR)
                .onErrorResume(failure -> {
                    log.atWarn()
                            .addKeyValue("customerId", customer)
                            .setCause(failure)
                            .log("access tokens of a deleted account stay valid until they expire");
                    return Mono.empty();
                })
                .then();
    }

    private static String person(String kind, String customer) {
        return "p:" + kind + ":" + customer;
    }

    /// The hash tag keeps both keys on one node of a Redis cluster.
    private static String key(String id) {
        return "{limits}:" + id;
    }

    private static void add(List<String> keys, List<String> arguments, String id, Bucket bucket) {
        long microsPerToken = Math.max(1, Math.round(1_000_000 / bucket.rate()));
        keys.add(key(id));
        arguments.add(Long.toString(microsPerToken));
        arguments.add(Integer.toString(bucket.burst()));
    }

    /// A household has one IPv4 address or 2⁶⁴ IPv6 addresses.
    static String network(InetAddress address) {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, IPV6_NETWORK_BYTES)
                : address.getHostAddress();
    }

    /// @param customer null without login
    public record Client(@Nullable String customer, InetAddress address) {

        public static Client of(ServerHttpRequest request, @Nullable String customer) {
            var address = request.getRemoteAddress();
            return new Client(
                    customer,
                    address == null ? InetAddress.getLoopbackAddress() : address.getAddress());
        }
    }

    /// Whether a request may go on.
    public sealed interface Permit {

        record Granted() implements Permit {}

        record Later(Duration delay) implements Permit {}

        record AccountClosed() implements Permit {}
    }
}
