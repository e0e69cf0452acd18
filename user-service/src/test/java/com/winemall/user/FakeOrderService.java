package com.winemall.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.DynamicPropertyRegistrar;

/// Serves order-service's lookups. It returns 404 for those that a test has not prepared.
public final class FakeOrderService implements AutoCloseable {

    private final Map<String, String> bodiesByPath = new ConcurrentHashMap<>();
    private final HttpServer server;

    FakeOrderService() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    public void setRunningSales(String customer, String json) {
        bodiesByPath.put("/lookups/customers/" + customer + "/running-sales", json);
    }

    public void setCustomersWithOrders(String json) {
        bodiesByPath.put("/lookups/customers-with-orders", json);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = bodiesByPath.get(exchange.getRequestURI().getPath());
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(body == null ? 404 : 200, 0);
            exchange.getResponseBody().write((body == null ? "{}" : body).getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }

    @TestConfiguration(proxyBeanMethods = false)
    public static class InSettings {

        @Bean
        FakeOrderService fakeOrderService() throws IOException {
            return new FakeOrderService();
        }

        @Bean
        DynamicPropertyRegistrar orderServiceAddress(FakeOrderService orders) {
            return settings ->
                    settings.add(
                            "winemall.services.order-service.address",
                            () -> "http://127.0.0.1:" + orders.server.getAddress().getPort());
        }
    }
}
