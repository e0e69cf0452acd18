package com.winemall.wholeshop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.function.Function;

/// Listens on the shop's standard port, and lets a test call an earlier version by today's names.
final class RenamingProxy implements AutoCloseable {

    /// The port on which the earlier version has to listen.
    static final int SHOP_PORT = 8070;

    private static final List<String> REQUEST_HEADERS =
            List.of("Authorization", "Content-Type", "Sec-Fetch-Site");
    private static final List<String> RESPONSE_HEADERS = List.of("Content-Type", "Set-Cookie");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Function<String, List<Renaming>> renamingsAt;
    private final HttpServer server;

    /// A part of a path or of a JSON body.
    record Renaming(String then, String now) {}

    /// @param renamingsAt the renamings for a path, in the order in which they apply
    RenamingProxy(Function<String, List<Renaming>> renamingsAt) throws IOException {
        this.renamingsAt = renamingsAt;
        var address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.STANDARD.gateway());
        server = HttpServer.create(address, 0, "/", this::forward);
        server.start();
    }

    private void forward(HttpExchange exchange) throws IOException {
        var renamings = renamingsAt.apply(exchange.getRequestURI().getPath());
        var response =
                http.sendAsync(request(exchange, renamings), BodyHandlers.ofByteArray()).join();
        var body = response.body();
        if (isJson(response.headers().allValues("Content-Type"))) {
            body = rename(new String(body, UTF_8), renamings, true).getBytes(UTF_8);
        }
        var headers = exchange.getResponseHeaders();
        for (var name : RESPONSE_HEADERS) {
            response.headers().allValues(name).forEach(value -> headers.add(name, value));
        }
        // No client keeps a connection to a port that the next version takes over.
        headers.add("Connection", "close");
        exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
        try (exchange) {
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static HttpRequest request(HttpExchange exchange, List<Renaming> renamings)
            throws IOException {
        var headers = exchange.getRequestHeaders();
        var body = exchange.getRequestBody().readAllBytes();
        if (isJson(headers.getOrDefault("Content-Type", List.of()))) {
            body = rename(new String(body, UTF_8), renamings, false).getBytes(UTF_8);
        }
        var target = rename(exchange.getRequestURI().toString(), renamings, false);
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + SHOP_PORT + target))
                        .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
        for (var name : REQUEST_HEADERS) {
            headers.getOrDefault(name, List.of()).forEach(value -> request.header(name, value));
        }
        return request.build();
    }

    private static boolean isJson(List<String> contentType) {
        return contentType.stream().anyMatch(it -> it.startsWith("application/json"));
    }

    private static String rename(String text, List<Renaming> renamings, boolean toToday) {
        var renamed = text;
        for (var it : renamings) {
            renamed =
                    toToday
                            ? renamed.replace(it.then(), it.now())
                            : renamed.replace(it.now(), it.then());
        }
        return renamed;
    }

    @Override
    public void close() {
        server.stop(0);
        http.close();
    }
}
