package com.winemall.gateway.access;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RequestFilter;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Rejects requests with oversized headers, and WebSocket upgrades on routes that do not support
/// them.
@Component
@Order(6)
class HeaderLimitFilter implements RequestFilter {

    /// A service accepts 100 headers and 8 kB, and the gateway adds a few headers of its own.
    private static final int HEADERS_MAX = 90;

    private static final int HEAD_CHARACTERS_MAX = 7_680;

    static final String REJECTION_DETAIL =
            "Send at most %d headers, with at most %d characters together with the URL"
                    .formatted(HEADERS_MAX, HEAD_CHARACTERS_MAX);

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var route = exchange.directRoute();
        if ("websocket".equalsIgnoreCase(exchange.headers().getUpgrade())
                && (route == null || !route.hasWebSocket())) {
            return exchange.reject(GatewayProblem.INVALID_REQUEST, "This path has no WebSocket");
        }
        return areExceeded(exchange.url(), exchange.headers())
                ? exchange.reject(GatewayProblem.INVALID_REQUEST, REJECTION_DETAIL)
                : next.filter(exchange);
    }

    /// Cookies are not counted, because they are forwarded only to the session endpoints.
    static boolean areExceeded(String url, HttpHeaders request) {
        int headers = 0;
        int characters = url.length();
        for (var header : request.headerSet()) {
            if (!header.getKey().equalsIgnoreCase(HttpHeaders.COOKIE)) {
                for (var value : header.getValue()) {
                    headers++;
                    characters += header.getKey().length() + value.length() + ": \r\n".length();
                }
            }
        }
        return headers > HEADERS_MAX || characters > HEAD_CHARACTERS_MAX;
    }
}
