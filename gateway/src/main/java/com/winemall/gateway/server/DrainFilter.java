package com.winemall.gateway.server;

import com.winemall.settings.http.ConnectionDrain;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Closes each connection with its response while the gateway drains.
@Component
@Order(1)
@Import(ConnectionDrain.class)
class DrainFilter implements RequestFilter {

    private final ConnectionDrain drain;

    DrainFilter(ConnectionDrain drain) {
        this.drain = drain;
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        if (drain.isDraining() && exchange.headers().getUpgrade() == null) {
            exchange.responseHeaders().set(HttpHeaders.CONNECTION, "close");
        }
        return next.filter(exchange);
    }
}
