package com.winemall.local.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An HTTP client for the mall's API.
public final class MallClient {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int RETRY_ATTEMPTS_MAX = 60;

    private static final Map<String, Object> DELIVERY =
            Map.of(
                    "type",
                    "DELIVERY",
                    "address",
                    Map.of(
                            "recipient", "Jane Roe",
                            "phone", "010-0000-0000",
                            "postalCode", "04524",
                            "line1", "110 Sejong-daero, Jung-gu, Seoul"));

    private final int attemptsMax;
    private final URI gateway;
    private final HttpClient http;

    public MallClient(URI gateway) {
        this(gateway, builder().build(), 1);
    }

    /// Creates a client that connects from this address of the machine.
    public MallClient(URI gateway, InetAddress from) {
        this(gateway, builder().localAddress(from).build(), 1);
    }

    private MallClient(URI gateway, HttpClient http, int attemptsMax) {
        this.gateway = gateway;
        this.http = http;
        this.attemptsMax = attemptsMax;
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(5))
                .executor(Executors.newVirtualThreadPerTaskExecutor());
    }

    /// Returns a client that retries a rejected request after its `Retry-After`, as the frontend
    /// does.
    public MallClient withRetries() {
        return new MallClient(gateway, http, RETRY_ATTEMPTS_MAX);
    }

    /// Opens a WebSocket that reads and drops all frames.
    public CompletableFuture<WebSocket> connect(String path, @Nullable String token) {
        var socket = http.newWebSocketBuilder().connectTimeout(TIMEOUT);
        if (token != null) {
            socket.subprotocols("bearer", token);
        }
        var address = URI.create(gateway.resolve(path).toString().replaceFirst("^http", "ws"));
        return socket.buildAsync(address, new WebSocket.Listener() {});
    }

    public MallResponse get(String path, @Nullable String token) {
        return send(request(path, token).GET().build());
    }

    public MallResponse post(String path, @Nullable String token, Object body) {
        return post(path, token, body, Map.of());
    }

    public MallResponse post(
            String path, @Nullable String token, Object body, Map<String, String> headers) {
        var request =
                request(path, token)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        headers.forEach(request::header);
        return send(request.build());
    }

    /// Posts a file as the whole body.
    public MallResponse upload(String path, String token, String type, byte[] file) {
        return send(
                request(path, token)
                        .header("Content-Type", type)
                        .POST(BodyPublishers.ofByteArray(file))
                        .build());
    }

    public MallResponse put(String path, @Nullable String token, Object body) {
        return send(
                request(path, token)
                        .header("Content-Type", "application/json")
                        .PUT(BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                        .build());
    }

    public MallResponse patch(String path, @Nullable String token, Object body) {
        return send(
                request(path, token)
                        .header("Content-Type", "application/json")
                        .method("PATCH", BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                        .build());
    }

    public MallResponse delete(String path, @Nullable String token) {
        return send(request(path, token).DELETE().build());
    }

    public MallResponse delete(String path, @Nullable String token, Object body) {
        return send(
                request(path, token)
                        .header("Content-Type", "application/json")
                        .method("DELETE", BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                        .build());
    }

    /// Logs a user in.
    ///
    /// @return the access token
    public String login(String email, String password) {
        return post("/api/auth/login", null, Map.of("email", email, "password", password))
                .expect(200)
                .body()
                .get("accessToken")
                .asString();
    }

    /// Starts a browser's session, such as a guest's.
    ///
    /// @param path a path below `/api/session`
    /// @return the access token from the session's cookie
    public String openSession(String path, Object body) {
        return openSession(new CookieManager(), path, body);
    }

    /// Like [#openSession(String, Object)], in a browser that has these cookies and keeps the new
    /// ones.
    public String openSession(CookieManager cookies, String path, Object body) {
        try (var browser = builder().cookieHandler(cookies).build()) {
            new MallClient(gateway, browser, attemptsMax)
                    .post(path, null, body, Map.of("Sec-Fetch-Site", "same-origin"))
                    .expect(204);
        }
        return cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals("access"))
                .findAny()
                .orElseThrow()
                .getValue();
    }

    /// Pays an order by card. If the shop has no store, it gives an address for the delivery.
    ///
    /// @param card a token of the simulated payment provider, such as `tok_ok`
    /// @return the response to the payment, or to the address if the shop did not take that
    public MallResponse pay(String orderPath, String token, String card) {
        var payment = Map.of("method", "CARD", "token", card);
        var response = post(orderPath + "/payment", token, payment);
        if (!response.hasCode("FULFILMENT_MISSING")) {
            return response;
        }
        var addressed = put(orderPath + "/fulfilment", token, DELIVERY);
        return addressed.status() == 200 ? post(orderPath + "/payment", token, payment) : addressed;
    }

    private HttpRequest.Builder request(String path, @Nullable String token) {
        var request = HttpRequest.newBuilder(gateway.resolve(path)).timeout(TIMEOUT);
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return request;
    }

    private MallResponse send(HttpRequest request) {
        try {
            for (int attempt = 1; ; attempt++) {
                var response = http.send(request, BodyHandlers.ofByteArray());
                var body = response.body();
                var result =
                        new MallResponse(
                                request.method() + " " + request.uri(),
                                response.statusCode(),
                                body.length == 0 ? JSON.nullNode() : parse(body));
                var seconds = secondsUntilRetry(result, response.headers());
                if (seconds.isEmpty() || attempt == attemptsMax) {
                    return result;
                }
                TimeUnit.SECONDS.sleep(seconds.getAsLong());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(request.uri() + " cannot be reached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /// Returns empty if the response is final.
    private static OptionalLong secondsUntilRetry(MallResponse response, HttpHeaders headers) {
        if (response.status() < 400) {
            return OptionalLong.empty();
        }
        // The gateway has timed out on an earlier attempt, on which the service is still working.
        if (response.hasCode("REQUEST_IN_PROGRESS")) {
            return OptionalLong.of(1);
        }
        return headers.firstValueAsLong("Retry-After");
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (JacksonException _) {
            return JSON.getNodeFactory().stringNode(new String(body, StandardCharsets.UTF_8));
        }
    }

    /// @param request method and address, for error messages
    public record MallResponse(String request, int status, JsonNode body) {

        /// @throws UnexpectedResponseException if the status is another one
        public MallResponse expect(int... statuses) {
            for (int expected : statuses) {
                if (status == expected) {
                    return this;
                }
            }
            throw new UnexpectedResponseException(this);
        }

        /// Returns whether this is a problem response with this code, such as `SOLD_OUT`.
        public boolean hasCode(String problem) {
            return body.path("code").asString("").equals(problem);
        }

        /// Reads the response to `GET /api/audit`, and returns the rules that do not hold.
        public List<JsonNode> brokenRules() {
            return expect(200).list().stream()
                    .filter(rule -> !rule.get("holds").asBoolean())
                    .toList();
        }

        /// The elements of a JSON array.
        public List<JsonNode> list() {
            return List.copyOf(body.valueStream().toList());
        }

        /// The elements of a JSON array, without the fields that the type does not have.
        <T> List<T> list(Class<T> type) {
            return body.valueStream().map(element -> JSON.treeToValue(element, type)).toList();
        }
    }
}
