package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.winemall.starter.secret.WebhookSigner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/// An endpoint on this machine. `/moved` redirects, and `/slow` responds only when the receiver is
/// closed.
public final class Receiver implements AutoCloseable {

    public final List<Call> calls = new CopyOnWriteArrayList<>();
    volatile int status = 204;

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final HttpServer server;

    public Receiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(
                "/",
                it -> {
                    try (it) {
                        calls.add(
                                new Call(
                                        it.getRequestHeaders(),
                                        new String(it.getRequestBody().readAllBytes(), UTF_8)));
                        it.sendResponseHeaders(status, -1);
                    }
                });
        server.createContext(
                "/moved",
                it -> {
                    try (it) {
                        it.getResponseHeaders().set("Location", "/");
                        it.sendResponseHeaders(307, -1);
                    }
                });
        server.createContext(
                "/slow",
                it -> {
                    try (it) {
                        closed.join();
                    }
                });
        server.start();
    }

    public String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        closed.complete(null);
        server.stop(0);
    }

    public record Call(Headers headers, String body) {

        public String id() {
            return headers.getFirst("webhook-id");
        }

        public boolean isSignedWith(String secret, Clock clock) {
            return new WebhookSigner("secret", secret, Duration.ofMinutes(1), clock)
                    .areValid(headers::getFirst, body.getBytes(UTF_8));
        }
    }
}
