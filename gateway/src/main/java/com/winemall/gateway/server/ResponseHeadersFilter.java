package com.winemall.gateway.server;

import java.time.Clock;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Adds security headers, the trace id under which the request is found in the logs, and the
/// server's time in milliseconds. The frontend's countdowns need that time, because the header
/// `Date` has only seconds.
@Component
@Order(2)
class ResponseHeadersFilter implements RequestFilter {

    private final RequestTracingFilter tracing;
    private final Clock clock;

    ResponseHeadersFilter(RequestTracingFilter tracing, Clock clock) {
        this.tracing = tracing;
        this.clock = clock;
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var headers = exchange.responseHeaders();
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        if (exchange.isHttps()) {
            headers.set("Strict-Transport-Security", "max-age=31536000");
        }
        headers.set(RequestTracingFilter.HEADER, tracing.traceIdOf(exchange.headers()));
        headers.set("X-Server-Time", Long.toString(clock.millis()));
        return next.filter(exchange);
    }
}
