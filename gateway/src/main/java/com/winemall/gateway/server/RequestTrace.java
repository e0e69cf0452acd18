package com.winemall.gateway.server;

import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import org.springframework.web.server.ServerWebExchange;

/// The span of a request, in the client's trace if it sent one.
public record RequestTrace(Span span, long startNanos) {

    static final String ATTRIBUTE = RequestTrace.class.getName();

    public static RequestTrace of(ServerWebExchange exchange) {
        return exchange.getRequiredAttribute(ATTRIBUTE);
    }

    /// The trace ID, which correlates the request across all logs.
    public String id() {
        return span.context().traceId();
    }

    public TraceContext context() {
        return span.context();
    }
}
