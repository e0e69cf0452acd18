package com.winemall.order.providers.client;

import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/// A bulkhead and a circuit breaker for requests to the payment provider. Both are configured under
/// `resilience4j`.
@Component
public class ProviderGuard {

    private static final Logger log = LoggerFactory.getLogger(ProviderGuard.class);

    private static final String NAME = "payment-provider";
    private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

    private final Duration timeLimit;
    private final Bulkhead bulkhead;
    private final CircuitBreaker breaker;
    private final Counter keyRejected;
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @Autowired
    ProviderGuard(
            BulkheadRegistry bulkheads, CircuitBreakerRegistry breakers, MeterRegistry meters) {
        this(TIME_LIMIT, bulkheads, breakers, meters);
    }

    ProviderGuard(
            Duration timeLimit,
            BulkheadRegistry bulkheads,
            CircuitBreakerRegistry breakers,
            MeterRegistry meters) {
        this.timeLimit = timeLimit;
        this.bulkhead = bulkheads.bulkhead(NAME);
        this.breaker = breakers.circuitBreaker(NAME);
        breaker.getEventPublisher().onError(_ -> hasFailed.set(true));
        this.keyRejected =
                Counter.builder("winemall.payment.key.rejected")
                        .description("requests that the provider rejected because of the API key")
                        .register(meters);
    }

    /// Returns how long a client waits for one response. After that, the payment's state is
    /// unknown.
    public Duration timeLimit() {
        return timeLimit;
    }

    /// @throws io.github.resilience4j.bulkhead.BulkheadFullException if the request was not sent,
    ///   because too many requests are in flight
    /// @throws io.github.resilience4j.circuitbreaker.CallNotPermittedException if the request was
    ///   not sent, because the circuit breaker is open
    public <T extends @Nullable Object> T call(Supplier<T> call) {
        return bulkhead.executeSupplier(() -> breaker.executeSupplier(call));
    }

    /// Returns whether a request has failed since the last call of this method.
    public boolean takeFailure() {
        return hasFailed.getAndSet(false);
    }

    /// Alerts the operator: no customer can pay until the key is corrected.
    public void keyRejected(int status) {
        hasFailed.set(true);
        keyRejected.increment();
        log.atError().addKeyValue("status", status).log("payment provider rejected the API key");
    }
}
