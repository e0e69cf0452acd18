package com.winemall.simulators;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Receives what a simulator posts to the mall.
public final class TestSubscriber implements AutoCloseable {

    /// A message that was accepted.
    public record Message(Headers headers, String body) {}

    private final HttpServer server;
    private final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
    private final Queue<Integer> rejections = new ConcurrentLinkedQueue<>();

    public TestSubscriber() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Responds to the next message with this status.
    public void reject(int status) {
        rejections.add(status);
    }

    public BlockingQueue<Message> messages() {
        return messages;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            var message =
                    new Message(
                            exchange.getRequestHeaders(),
                            new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            var rejection = rejections.poll();
            if (rejection == null) {
                messages.add(message);
            }
            exchange.sendResponseHeaders(rejection == null ? 204 : rejection, -1);
        }
    }
}
