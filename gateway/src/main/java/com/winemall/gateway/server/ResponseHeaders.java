package com.winemall.gateway.server;

import com.winemall.gateway.tracing.RequestTrace;
import java.time.Clock;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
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
        var headers = exchange.getResponse().getHeaders();
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        if ("https".equals(exchange.getRequest().getURI().getScheme())) {
            headers.set("Strict-Transport-Security", "max-age=31536000");
        }
        headers.set("X-Request-Id", RequestTrace.of(exchange).id());
        headers.set("X-Server-Time", Long.toString(clock.millis()));
        return chain.filter(exchange);
    }
}
