package com.winemall.gateway;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The WebSocket of a page. Each has an address of its own.
final class TestWebSocket implements AutoCloseable, WebSocket.Listener {

    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final HttpClient BROWSER = HttpClient.newHttpClient();
    private static final JsonMapper JSON = JsonMapper.shared();

    private final List<JsonNode> frames = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Integer> closed = new CompletableFuture<>();
    private final StringBuilder text = new StringBuilder();
    private final WebSocket socket;
    private volatile boolean reads = true;

    private TestWebSocket(WebSocket.Builder builder, int port, String path, String address) {
        socket =
                builder.header("X-Forwarded-For", address)
                        .buildAsync(URI.create("ws://127.0.0.1:" + port + path), this)
                        .join();
    }

    static TestWebSocket ofUser(int port, String token, String... headers) {
        return with(BROWSER.newWebSocketBuilder().subprotocols("bearer", token), port, headers);
    }

    static TestWebSocket with(int port, String... headers) {
        return with(BROWSER.newWebSocketBuilder(), port, headers);
    }

    private static TestWebSocket with(WebSocket.Builder builder, int port, String... headers) {
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        return new TestWebSocket(builder, port, "/api/orders/live", Client.freshAddress());
    }

    static TestWebSocket ofVisitor(int port, String path) {
        return ofVisitor(port, path, Client.freshAddress());
    }

    static TestWebSocket ofVisitor(int port, String path, String address) {
        return new TestWebSocket(BROWSER.newWebSocketBuilder(), port, path, address);
    }

    /// The response to a handshake that is expected to fail; empty if it has succeeded.
    static Optional<HttpResponse<?>> rejection(Supplier<TestWebSocket> opening) {
        try (var _ = opening.get()) {
            return Optional.empty();
        } catch (CompletionException e) {
            return Optional.of(((WebSocketHandshakeException) e.getCause()).getResponse());
        }
    }

    /// The status of a handshake.
    static int status(Supplier<TestWebSocket> opening) {
        return rejection(opening).map(HttpResponse::statusCode).orElse(101);
    }

    String protocol() {
        return socket.getSubprotocol();
    }

    void send(Object frame) {
        socket.sendText(
                        frame instanceof String plain ? plain : JSON.writeValueAsString(frame),
                        true)
                .join();
    }

    TestWebSocket watching(String... paths) {
        send(Map.of("type", "watch", "paths", paths));
        await("watching");
        return this;
    }

    void ping() {
        socket.sendPing(ByteBuffer.allocate(1)).join();
    }

    /// Reads one more frame at most.
    void stopReading() {
        reads = false;
    }

    List<JsonNode> frames(String type) {
        return frames.stream().filter(frame -> frame.path("type").asString().equals(type)).toList();
    }

    JsonNode await(String type) {
        return await(type, _ -> true);
    }

    JsonNode await(String type, Predicate<JsonNode> condition) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(
                        () -> frames(type).stream().filter(condition).findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /// Waits for the close code.
    int closed() {
        return closed.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    boolean isOpen() {
        return !closed.isDone();
    }

    void sendClose() {
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
    }

    @Override
    public void close() {
        socket.abort();
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
        text.append(part);
        if (isLast) {
            frames.add(JSON.readTree(text.toString()));
            text.setLength(0);
        }
        if (reads) {
            from.request(1);
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closed.complete(code);
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        closed.completeExceptionally(error);
    }
}
