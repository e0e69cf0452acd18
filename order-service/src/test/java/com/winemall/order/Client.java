package com.winemall.order;

import static com.winemall.order.Shop.linesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.test.TestTokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends one person's requests to the service. Bodies are JSON unless a header says otherwise.
///
/// @param token null for a visitor who is not logged in
public record Client(int port, CustomerId id, @Nullable String token, Map<String, String> headers) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public static Client customer(int port) {
        return newPerson(port, TestTokens::customer);
    }

    public static Client admin(int port) {
        return newPerson(port, TestTokens::admin);
    }

    public static Client staff(int port, String role) {
        return newPerson(port, id -> TestTokens.staff(id, role));
    }

    /// @param token makes it, as the methods of [TestTokens] do
    public static Client newPerson(int port, Function<CustomerId, String> token) {
        var id = new CustomerId(UUID.randomUUID());
        return new Client(port, id, token.apply(id), Map.of());
    }

    public Client withToken(@Nullable String other) {
        return new Client(port, id, other, headers);
    }

    public Client asService() {
        return with(ServiceKeys.HEADER, TestTokens.SERVICE_KEY);
    }

    public Client withKey(String idempotencyKey) {
        return with("Idempotency-Key", idempotencyKey);
    }

    public Client with(String header, String value) {
        var all = new HashMap<>(headers);
        all.put(header, value);
        return new Client(port, id, token, all);
    }

    /// The same person at another instance.
    public Client at(int otherPort) {
        return new Client(otherPort, id, token, headers);
    }

    // Orders.

    public TestResponse order(ProductId wine, int bottles) {
        return post("/api/orders", linesOf(new OrderLine(wine, bottles)));
    }

    public TestResponse get(OrderId order) {
        return get("/api/orders/" + order);
    }

    public void awaitStatus(OrderId order, String status) {
        await().untilAsserted(() -> assertThat(get(order).text("status")).isEqualTo(status));
    }

    public TestResponse post(OrderId order, String subpath) {
        return post("/api/orders/" + order + "/" + subpath);
    }

    public TestResponse post(OrderId order, String subpath, String body) {
        return post("/api/orders/" + order + "/" + subpath, body);
    }

    public TestResponse pay(OrderId order, String card) {
        return post(order, "payment", "{\"method\":\"CARD\",\"token\":\"%s\"}".formatted(card));
    }

    // Any request.

    public TestResponse get(String path) {
        return send("GET", path, null);
    }

    public TestResponse post(String path) {
        return send("POST", path, null);
    }

    public TestResponse post(String path, String body) {
        return send("POST", path, body.getBytes(UTF_8));
    }

    public TestResponse put(String path, String body) {
        return send("PUT", path, body.getBytes(UTF_8));
    }

    public TestResponse patch(String path, String body) {
        return send("PATCH", path, body.getBytes(UTF_8));
    }

    public TestResponse delete(String path) {
        return send("DELETE", path, null);
    }

    /// Returns as soon as the response begins, and streams its lines.
    public Iterator<String> postForLines(String path, String body) {
        return with("Accept", "application/x-ndjson")
                .send("POST", path, body.getBytes(StandardCharsets.UTF_8), BodyHandlers.ofLines())
                .body()
                .iterator();
    }

    public TestResponse send(String method, String path, byte @Nullable [] body) {
        return new TestResponse(id, send(method, path, body, BodyHandlers.ofByteArray()));
    }

    private <T> HttpResponse<T> send(
            String method,
            String path,
            byte @Nullable [] body,
            HttpResponse.BodyHandler<T> reader) {
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(TIMEOUT);
        if (body == null) {
            request.method(method, BodyPublishers.noBody());
        } else {
            request.method(method, BodyPublishers.ofByteArray(body));
            request.header("Content-Type", "application/json");
        }
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        headers.forEach(request::setHeader);
        try {
            return HTTP.send(request.build(), reader);
        } catch (IOException e) {
            throw new UncheckedIOException("no response to " + method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during " + method + " " + path, e);
        }
    }
}
