package com.winemall.wholeshop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/// An OpenTelemetry collector (OTLP, protobuf over HTTP) that keeps the spans it receives.
final class TraceCollector implements AutoCloseable {

    private static final HexFormat HEX = HexFormat.of();

    private final HttpServer server;
    private final Queue<Span> spans = new ConcurrentLinkedQueue<>();

    private TraceCollector(HttpServer server) {
        this.server = server;
    }

    static TraceCollector at(URI endpoint) throws IOException {
        var collector =
                new TraceCollector(
                        HttpServer.create(
                                new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), 0));
        collector.server.createContext(endpoint.getPath(), collector::receive);
        collector.server.start();
        return collector;
    }

    Trace trace(String id) {
        return new Trace(spans.stream().filter(it -> it.trace().equals(id)).toList());
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            for (var process :
                    ExportTraceServiceRequest.parseFrom(exchange.getRequestBody())
                            .getResourceSpansList()) {
                var service = text(process.getResource().getAttributesList(), "service.name");
                for (var scope : process.getScopeSpansList()) {
                    for (var span : scope.getSpansList()) {
                        spans.add(
                                new Span(
                                        HEX.formatHex(span.getTraceId().toByteArray()),
                                        HEX.formatHex(span.getSpanId().toByteArray()),
                                        HEX.formatHex(span.getParentSpanId().toByteArray()),
                                        service,
                                        span.getName(),
                                        span.getAttributesList().stream()
                                                .map(KeyValue::getKey)
                                                .collect(Collectors.toSet())));
                    }
                }
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private static String text(List<KeyValue> attributes, String key) {
        return attributes.stream()
                .filter(attribute -> attribute.getKey().equals(key))
                .map(attribute -> attribute.getValue().getStringValue())
                .findFirst()
                .orElseThrow();
    }

    /// A span.
    ///
    /// @param parent the parent span ID; empty for a root span
    /// @param attributes the names of its attributes
    record Span(
            String trace,
            String id,
            String parent,
            String service,
            String name,
            Set<String> attributes) {

        boolean isInDatabase() {
            return attributes.contains("db.system") || attributes.contains("db.system.name");
        }

        @Override
        public String toString() {
            return service + ": " + name;
        }
    }

    /// The spans of one trace.
    record Trace(List<Span> spans) {

        /// Spans whose parent is missing.
        List<Span> orphans(String root) {
            var ids = spans.stream().map(Span::id).collect(Collectors.toSet());
            return spans.stream()
                    .filter(it -> !it.parent().equals(root) && !ids.contains(it.parent()))
                    .toList();
        }

        List<String> names() {
            return spans.stream().map(Span::toString).distinct().toList();
        }

        Set<String> servicesWithDatabase() {
            return spans.stream()
                    .filter(Span::isInDatabase)
                    .map(Span::service)
                    .collect(Collectors.toSet());
        }
    }
}
