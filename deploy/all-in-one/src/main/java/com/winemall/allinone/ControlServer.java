package com.winemall.allinone;

import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;

/// Reports the states of the services, and restarts one of them. Listens on the loopback interface
/// only.
///
/// - `GET /services` lists all services with their states; the status is 503 unless all are ready
/// - `GET /services/order-service` returns the state of one service
/// - `PUT /services/order-service` restarts it; files with arguments are read again
final class ControlServer {

    private static final String PATH = "/services";

    private final List<ServiceRunner> runners;

    private ControlServer(List<ServiceRunner> runners) {
        this.runners = runners;
    }

    static void start(int port, List<ServiceRunner> runners) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var server = HttpServer.create(address, 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(PATH, new ControlServer(runners)::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        if (path.equals(PATH)) {
            listServices(exchange);
            return;
        }
        var runner =
                runners.stream()
                        .filter(it -> path.equals(PATH + "/" + it.service().id))
                        .findFirst();
        if (runner.isEmpty()) {
            respond(exchange, 404, "no such service");
            return;
        }
        switch (exchange.getRequestMethod()) {
            case "GET" -> respond(exchange, 200, runner.get().state().name());
            case "PUT" -> {
                runner.get().restart();
                respond(exchange, 202, ServiceState.STARTING.name());
            }
            default -> respond(exchange, 405, "GET or PUT");
        }
    }

    private void listServices(HttpExchange exchange) throws IOException {
        record Line(String service, ServiceState state) {}
        var lines = runners.stream().map(it -> new Line(it.service().id, it.state())).toList();
        boolean ready = lines.stream().allMatch(line -> line.state() == ServiceState.READY);
        respond(
                exchange,
                ready ? 200 : 503,
                lines.stream()
                        .map(line -> line.service() + " " + line.state())
                        .collect(joining("\n")));
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        var body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
