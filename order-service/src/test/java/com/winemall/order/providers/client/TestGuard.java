package com.winemall.order.providers.client;

import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.web.client.HttpClientErrorException;

/// The guard of a payment provider that pauses the calls after ten failures.
public final class TestGuard {

    private TestGuard() {}

    public static ProviderGuard of(Duration timeLimit, MeterRegistry meters) {
        var breaker =
                CircuitBreakerConfig.custom()
                        .slidingWindowSize(10)
                        .minimumNumberOfCalls(10)
                        .ignoreExceptions(HttpClientErrorException.class)
                        .build();
        return new ProviderGuard(
                timeLimit,
                BulkheadRegistry.of(BulkheadConfig.custom().maxConcurrentCalls(128).build()),
                CircuitBreakerRegistry.of(breaker),
                meters);
    }
}
