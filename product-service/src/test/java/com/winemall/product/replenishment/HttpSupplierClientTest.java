package com.winemall.product.replenishment;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.product.replenishment.HttpSupplierClient.SupplierSettings;
import com.winemall.product.replenishment.SupplierClient.Accepted;
import com.winemall.product.replenishment.SupplierClient.CircuitOpen;
import com.winemall.product.replenishment.SupplierClient.Failed;
import com.winemall.product.replenishment.SupplierClient.Rejected;
import com.winemall.product.replenishment.SupplierClient.Result;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

class HttpSupplierClientTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Replenishment REQUEST =
            new Replenishment(
                    new ReplenishmentId(new UUID(0, 1)),
                    new ProductId(new UUID(0, 2)),
                    60,
                    Replenishment.Status.OPEN,
                    0,
                    null,
                    NOON,
                    NOON);

    private final List<String> keys = new CopyOnWriteArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private HttpServer server;
    private int status = 201;
    private boolean silent;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/production-orders",
                exchange -> {
                    try (exchange) {
                        keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                        if (silent) {
                            over.await();
                        }
                        exchange.sendResponseHeaders(status, -1);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
        server.start();
    }

    @AfterEach
    void stop() {
        over.countDown();
        server.stop(0);
    }

    @Test
    void an_order_has_the_request_id_as_its_key() {
        assertThat(supplier().order(REQUEST)).isEqualTo(new Accepted());
        assertThat(keys).containsExactly(REQUEST.id().toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 503})
    void temporary_errors_can_be_retried(int responseStatus) {
        assertThat(resultOf(responseStatus)).isEqualTo(new Failed("HTTP " + responseStatus));
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 409, 422})
    void permanent_errors_are_rejections(int responseStatus) {
        assertThat(resultOf(responseStatus)).isEqualTo(new Rejected("HTTP " + responseStatus));
    }

    @Test
    void a_late_response_is_a_failure() {
        silent = true;

        assertThat(supplier().order(REQUEST)).isEqualTo(new Failed("timeout"));
    }

    @Test
    void a_rejected_connection_is_a_failure() {
        server.stop(0);

        assertThat(supplier().order(REQUEST)).isEqualTo(new Failed("ConnectException"));
    }

    @Test
    void a_supplier_that_keeps_failing_is_not_called_for_a_while() {
        var supplier = supplier();
        status = 500;
        for (int i = 0; i < 4; i++) {
            supplier.order(REQUEST);
        }

        assertThat(supplier.order(REQUEST)).isEqualTo(new CircuitOpen());
        assertThat(keys).hasSize(4);
    }

    private Result resultOf(int responseStatus) {
        status = responseStatus;
        return supplier().order(REQUEST);
    }

    private HttpSupplierClient supplier() {
        var settings = new SupplierSettings("http://127.0.0.1:" + server.getAddress().getPort());
        var timeLimit = silent ? Duration.ofMillis(300) : Duration.ofSeconds(30);
        var breaker =
                CircuitBreakerConfig.custom()
                        .slidingWindowSize(4)
                        .minimumNumberOfCalls(4)
                        .ignoreExceptions(HttpClientErrorException.class)
                        .build();
        return new HttpSupplierClient(
                timeLimit, settings, RestClient.builder(), CircuitBreakerRegistry.of(breaker));
    }
}
