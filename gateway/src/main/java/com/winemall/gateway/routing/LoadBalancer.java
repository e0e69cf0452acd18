package com.winemall.gateway.routing;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Calls the instances of a service in turn, each behind circuit breakers of its own. Any HTTP
/// response counts as a success, a 503 included.
@Component
public class LoadBalancer {

    private final ServiceInstances instances;
    private final CircuitBreakerRegistry breakers;

    /// Calls are counted separately for each upstream. With a single counter, calls that alternate
    /// between two services would always reach the same instance of each.
    private final Map<Upstream, AtomicInteger> calls = new ConcurrentHashMap<>();

    LoadBalancer(ServiceInstances instances, CircuitBreakerRegistry breakers) {
        this.instances = instances;
        this.breakers = breakers;
    }

    /// Calls the next instance if one refuses the connection: nothing was sent to it, so this is
    /// safe for any request.
    ///
    /// @param call is given the address of an instance
    public <T> Mono<T> call(Upstream upstream, Function<URI, Mono<T>> call) {
        var addresses = instances.of(upstream.service());
        int turn = calls.computeIfAbsent(upstream, _ -> new AtomicInteger()).getAndIncrement();
        int first = Math.floorMod(turn, addresses.size());
        return call(upstream, addresses, first, addresses.size(), call);
    }

    private <T> Mono<T> call(
            Upstream upstream,
            List<URI> addresses,
            int index,
            int attemptsLeft,
            Function<URI, Mono<T>> call) {
        var address = addresses.get(index % addresses.size());
        var breaker = breakers.circuitBreaker(upstream + "@" + address.getAuthority());
        var response = call.apply(address).transform(CircuitBreakerOperator.of(breaker));
        return attemptsLeft == 1
                ? response
                : response.onErrorResume(
                        LoadBalancer::wasNotSent,
                        _ -> call(upstream, addresses, index + 1, attemptsLeft - 1, call));
    }

    private static boolean wasNotSent(Throwable failure) {
        return failure instanceof ConnectException || failure instanceof CallNotPermittedException;
    }
}
