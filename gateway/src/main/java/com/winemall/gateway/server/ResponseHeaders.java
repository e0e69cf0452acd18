package com.winemall.gateway.server;

import com.winemall.gateway.tracing.RequestTrace;
import java.time.Clock;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Adds security headers, the trace id under which the request is found in the logs, and the
/// server's time in milliseconds. The pages' countdowns need that time, because the header `Date`
/// has only seconds.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 2)
class ResponseHeaders implements WebFilter {

    private final Clock clock;

    ResponseHeaders(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        addTo(
                exchange.getResponse().getHeaders(),
                "https".equals(exchange.getRequest().getURI().getScheme()),
                RequestTrace.of(exchange).id());
        return chain.filter(exchange);
    }

    void addTo(HttpHeaders headers, boolean isHttps, String traceId) {
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        if (isHttps) {
            headers.set("Strict-Transport-Security", "max-age=31536000");
        }
        headers.set("X-Request-Id", traceId);
        headers.set("X-Server-Time", Long.toString(clock.millis()));
    }
}
