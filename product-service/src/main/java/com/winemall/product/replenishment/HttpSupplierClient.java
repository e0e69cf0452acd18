package com.winemall.product.replenishment;

import com.winemall.starter.web.HttpTimeouts;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;

/// The supplier's HTTP interface, behind a circuit breaker.
@Component
class HttpSupplierClient implements SupplierClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /// For one request. The supplier is known to take ten seconds.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    private final RestClient http;
    private final CircuitBreaker breaker;

    @Autowired
    HttpSupplierClient(
            SupplierSettings settings,
            RestClient.Builder builder,
            CircuitBreakerRegistry breakers) {
        this(READ_TIMEOUT, settings, builder, breakers);
    }

    HttpSupplierClient(
            Duration readTimeout,
            SupplierSettings settings,
            RestClient.Builder builder,
            CircuitBreakerRegistry breakers) {
        var timeouts = new HttpTimeouts(CONNECT_TIMEOUT, readTimeout);
        this.http = builder.baseUrl(settings.url()).requestFactory(timeouts.requests()).build();
        this.breaker = breakers.circuitBreaker("supplier");
    }

    @Override
    public Result order(Replenishment request) {
        try {
            breaker.executeRunnable(() -> post(request));
            return new Accepted();
        } catch (CallNotPermittedException _) {
            return new CircuitOpen();
        } catch (RestClientResponseException e) {
            var reason = "HTTP " + e.getStatusCode().value();
            return isFinal(e.getStatusCode()) ? new Rejected(reason) : new Failed(reason);
        } catch (ResourceAccessException e) {
            return new Failed(
                    e.contains(HttpTimeoutException.class)
                            ? "timeout"
                            : Objects.requireNonNullElse(e.getCause(), e)
                                    .getClass()
                                    .getSimpleName());
        }
    }

    private void post(Replenishment request) {
        var id = request.id().toString();
        http.post()
                .uri("/production-orders")
                .header("Idempotency-Key", id)
                .contentType(MediaType.APPLICATION_JSON)
                .body(
                        Map.of(
                                "productId",
                                request.productId(),
                                "quantity",
                                request.quantity(),
                                "reference",
                                id))
                .retrieve()
                .toBodilessEntity();
    }

    private static boolean isFinal(HttpStatusCode status) {
        return status.is4xxClientError()
                && !status.isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS)
                && !status.isSameCodeAs(HttpStatus.REQUEST_TIMEOUT);
    }

    /// The connection to the supplier. Its circuit breaker is configured under `resilience4j`.
    @ConfigurationProperties("winemall.replenishment.supplier")
    record SupplierSettings(@DefaultValue("http://127.0.0.1:8090") String url) {}
}
