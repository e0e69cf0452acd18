package com.winemall.orchestrator.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.messaging.deadletter.DeadLetter;
import com.winemall.starter.messaging.deadletter.DeadLetterView;
import com.winemall.starter.web.PageOf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/// A service's own dead letters, as its API returns them.
final class FakeDeadLetters implements AutoCloseable {

    static final Comparator<DeadLetterView> NEWEST_FIRST =
            Comparator.comparing(DeadLetterView::at)
                    .thenComparing(letter -> letter.id().toString())
                    .reversed();

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpServer server;
    private final String service;
    private final List<DeadLetterView> letters = new CopyOnWriteArrayList<>();
    private final List<String> decisions = new CopyOnWriteArrayList<>();
    private volatile int status = 200;

    FakeDeadLetters(String service) {
        this.service = service;
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/dead-letters", this::handle);
        server.start();
    }

    Instances address() {
        return Instances.valueOf("http://127.0.0.1:" + server.getAddress().getPort());
    }

    DeadLetterView add(String topic, Instant at) {
        var letter =
                new DeadLetterView(
                        UUID.randomUUID(),
                        service,
                        topic,
                        "orders",
                        UUID.randomUUID().toString(),
                        null,
                        null,
                        null,
                        "failed",
                        3,
                        at,
                        DeadLetter.Status.WAITING,
                        List.of());
        letters.add(letter);
        return letter;
    }

    void respondWith(int newStatus) {
        status = newStatus;
    }

    List<String> decisions() {
        return decisions;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        if (status != 200) {
            respond(exchange, status, problem(exchange));
        } else if (exchange.getRequestMethod().equals("GET")) {
            respond(exchange, 200, page(exchange.getRequestURI().getQuery()));
        } else {
            decide(exchange);
        }
    }

    private void decide(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().split("/", -1);
        var letter = letters.stream().filter(it -> it.id().toString().equals(path[2])).findAny();
        if (letter.isEmpty()) {
            respond(exchange, 404, problem(exchange));
            return;
        }
        decisions.add(path[3] + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        respond(exchange, 200, letter.get());
    }

    private static Map<String, String> problem(HttpExchange exchange) {
        return Map.of("code", "TEST", "instance", exchange.getRequestURI().getPath());
    }

    private Map<String, Object> page(String query) {
        int page = number(query, "page");
        int size = number(query, "size");
        var found =
                letters.stream()
                        .filter(letter ->
                                !query.contains("topic=") || query.contains(letter.topic()))
                        .sorted(NEWEST_FIRST)
                        .toList();
        return Map.of(
                "content",
                found.stream().skip((long) page * size).limit(size).toList(),
                "page",
                new PageOf.Page(page, size, found.size(), Math.ceilDiv(found.size(), size), null));
    }

    private static int number(String query, String name) {
        var parameter = Pattern.compile("(?:^|&)" + name + "=(\\d+)").matcher(query);
        return parameter.find() ? Integer.parseInt(parameter.group(1)) : 0;
    }

    private static void respond(HttpExchange exchange, int status, Object document)
            throws IOException {
        var body = JSON.writeValueAsBytes(document);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
