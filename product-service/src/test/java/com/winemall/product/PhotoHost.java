package com.winemall.product;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/// Another shop's server of photos. `/12.png` is a black square with 12 pixels on each side,
/// `/held/12.png` sends its body only after [#release], `/bytes/12` has 12 zeros, and `/moved?URL`
/// redirects.
public final class PhotoHost implements AutoCloseable {

    /// The paths that were called.
    public final List<String> calls = new CopyOnWriteArrayList<>();

    /// The paths that get a status instead of their photo.
    final Map<String, Integer> statuses = new ConcurrentHashMap<>();

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final HttpServer server;

    public PhotoHost() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::respond);
        server.start();
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    void release() {
        released.complete(true);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var status = statuses.get(path);
            calls.add(path);
            if (status != null) {
                exchange.sendResponseHeaders(status, -1);
            } else if (path.equals("/moved")) {
                exchange.getResponseHeaders().set("Location", exchange.getRequestURI().getQuery());
                exchange.sendResponseHeaders(302, -1);
            } else {
                int size = Integer.parseInt(path.replaceAll("\\D", ""));
                var body = path.startsWith("/bytes") ? new byte[size] : Wines.photo("png", size);
                exchange.sendResponseHeaders(200, body.length);
                if (path.startsWith("/held")) {
                    exchange.getResponseBody().flush();
                    released.join();
                }
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        release();
        server.stop(0);
    }
}
