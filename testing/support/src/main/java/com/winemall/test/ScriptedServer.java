package com.winemall.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// Stubs a provider's HTTP API: returns the responses that a test has scripted, and records the
/// requests.
public final class ScriptedServer implements AutoCloseable {

    private static final int NO_RESPONSE = 0;
    private static final int TRUNCATED = 1;

    private final Map<String, Deque<Response>> responses = new ConcurrentHashMap<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final HttpServer server;

    public ScriptedServer() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::respond);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Adds a response. The last one is repeated.
    ///
    /// @param request method and path, such as `GET /payments/1`
    public void respond(String request, int status, String body) {
        responses.computeIfAbsent(request, _ -> new ArrayDeque<>()).add(new Response(status, body));
    }

    /// Requests are received and get no response.
    public void neverRespond(String request) {
        respond(request, NO_RESPONSE, "");
    }

    /// The response begins with 200, and the connection is closed before its body is complete.
    public void truncateResponse(String request) {
        respond(request, TRUNCATED, "{");
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    private void respond(HttpExchange exchange) throws IOException {
        var request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath();
        requests.add(
                new Request(
                        request,
                        exchange.getRequestURI().getQuery(),
                        exchange.getRequestHeaders(),
                        new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        var response = next(request);
        if (response.status() == NO_RESPONSE) {
            awaitEnd();
        }
        var body = response.body().getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        if (response.status() == TRUNCATED) {
            exchange.sendResponseHeaders(200, body.length + 1L);
            exchange.getResponseBody().write(body);
            exchange.getResponseBody().flush();
            throw new IOException("truncated, as scripted");
        }
        exchange.sendResponseHeaders(
                response.status() == NO_RESPONSE ? 503 : response.status(), body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    private Response next(String request) {
        var scripted = responses.get(request);
        if (scripted == null) {
            return new Response(501, "{\"type\":\"no response scripted for " + request + "\"}");
        }
        synchronized (scripted) {
            return scripted.size() > 1 ? scripted.removeFirst() : scripted.getFirst();
        }
    }

    private void awaitEnd() {
        try {
            closed.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
    }

    private record Response(int status, String body) {}

    /// @param line method and path
    /// @param query the decoded query string
    public record Request(String line, @Nullable String query, Headers headers, String body) {

        public @Nullable String header(String name) {
            return headers.getFirst(name);
        }
    }
}
