package com.winemall.gateway.routing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.QuotaFactory;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;

/// A client-side round-robin load balancer with circuit breakers per instance. Thread-safe.
///
/// An open breaker affects all customers, so only connection failures and timeouts count against
/// it. Any HTTP response is a success, including a 503.
@Component
public class LoadBalancer {

    /// A timeout or a broken connection may be caused by what one client sends. So a breaker counts
    /// only one of them for each address within this time.
    private static final Duration FAILURE_WINDOW = Duration.ofSeconds(10);

    private static final int ADDRESSES_MAX = 10_000;

    private final Cache<String, Boolean> counted =
            Caffeine.newBuilder()
                    .maximumSize(ADDRESSES_MAX)
                    .expireAfterWrite(FAILURE_WINDOW)
                    .build();
    private final boolean hasShares;
    private final ServiceDiscovery serviceDiscovery;
    private final CircuitBreakerRegistry breakers;

    /// One counter per upstream. With a shared counter, requests that alternate between two
    /// services would always reach the same instance of each.
    private final Map<Upstream, AtomicInteger> counters = new ConcurrentHashMap<>();

    LoadBalancer(
            ServiceDiscovery serviceDiscovery,
            CircuitBreakerRegistry breakers,
            QuotaFactory quotas) {
        this.hasShares = quotas.hasShares();
        this.serviceDiscovery = serviceDiscovery;
        this.breakers = breakers;
    }

    /// Fails over to the next instance if a connection is refused. Nothing was sent, so this is
    /// safe even for non-idempotent requests.
    ///
    /// @param call the function that sends the request to an instance's address
    public <T> Mono<T> call(Upstream upstream, Function<URI, Mono<T>> call) {
        return call(upstream, null, call);
    }

    /// @param client the client whose request is proxied; null for the gateway's own requests
    <T> Mono<T> call(Upstream upstream, @Nullable Client client, Function<URI, Mono<T>> call) {
        var addresses = serviceDiscovery.of(upstream.service());
        int counter =
                counters.computeIfAbsent(upstream, _ -> new AtomicInteger()).getAndIncrement();
        int first = Math.floorMod(counter, addresses.size());
        return call(upstream, client, addresses, first, addresses.size(), call);
    }

    private <T> Mono<T> call(
            Upstream upstream,
            @Nullable Client client,
            List<URI> addresses,
            int index,
            int remainingAttempts,
            Function<URI, Mono<T>> call) {
        var address = addresses.get(index % addresses.size());
        var breaker = breakers.circuitBreaker(upstream + "@" + address.getAuthority());
        var response =
                call.apply(address)
                        .onErrorMap(
                                it -> !counts(it, breaker, client), UncountedFailureException::new)
                        .transform(CircuitBreakerOperator.of(breaker))
                        .onErrorMap(UncountedFailureException.class, it -> it.failure);
        return remainingAttempts == 1
                ? response
                : response.onErrorResume(
                        LoadBalancer::wasNotSent,
                        _ ->
                                call(
                                        upstream,
                                        client,
                                        addresses,
                                        index + 1,
                                        remainingAttempts - 1,
                                        call));
    }

    private boolean counts(Throwable failure, CircuitBreaker breaker, @Nullable Client client) {
        return switch (failure) {
            case ConnectException _, NoRouteToHostException _, UnknownHostException _ -> true;
            case IOException _, TimeoutException _, AbortedException _ ->
                    client == null || !hasShares || isFirst(breaker, client);
            default -> false;
        };
    }

    private boolean isFirst(CircuitBreaker breaker, Client client) {
        return counted.asMap().putIfAbsent(breaker.getName() + " " + client.network(), true)
                == null;
    }

    private static boolean wasNotSent(Throwable failure) {
        return failure instanceof ConnectException || failure instanceof CallNotPermittedException;
    }
}
