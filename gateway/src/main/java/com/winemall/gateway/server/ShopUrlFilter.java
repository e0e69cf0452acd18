package com.winemall.gateway.server;

import com.winemall.settings.ShopUrl;
import io.netty.handler.codec.http.HttpScheme;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// Gives requests for the shop's host the scheme and port of `winemall.shop.url`. A proxy ends TLS
/// and may drop the port from `Host`, but origin checks, cookies and the return from a payment need
/// both. Requests for another host or port, such as a forwarded port, stay as they are.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
class ShopUrlFilter implements WebFilter {

    private final @Nullable URI shop;

    ShopUrlFilter(ShopUrl url) {
        this.shop = url.configured().orElse(null);
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var request = exchange.getRequest();
        return chain.filter(
                shop != null
                                && isFor(shop, request.getHeaders().getFirst(HttpHeaders.HOST))
                                && !isAt(shop, request)
                        ? exchange.mutate().request(at(shop, request)).build()
                        : exchange);
    }

    /// Returns the origin that a request of a [DirectRoute] has called, by the same rule.
    String originOf(HttpServerRequest request) {
        if (shop != null && isFor(shop, request.requestHeaders().get(HttpHeaders.HOST))) {
            return shop.toString();
        }
        var scheme = request.scheme().equals("https") ? HttpScheme.HTTPS : HttpScheme.HTTP;
        var host = scheme + "://" + request.hostName();
        return request.hostPort() == scheme.port() ? host : host + ":" + request.hostPort();
    }

    private static boolean isFor(URI shop, @Nullable String host) {
        return shop.getHost().equalsIgnoreCase(host) || shop.getAuthority().equalsIgnoreCase(host);
    }

    private static boolean isAt(URI shop, ServerHttpRequest request) {
        return shop.getScheme().equals(request.getURI().getScheme())
                && shop.getAuthority().equals(request.getHeaders().getFirst(HttpHeaders.HOST));
    }

    private static ServerHttpRequest at(URI shop, ServerHttpRequest request) {
        var uri = request.getURI();
        var query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return request.mutate()
                .uri(URI.create(shop + uri.getRawPath() + query))
                .header(HttpHeaders.HOST, shop.getAuthority())
                .build();
    }
}
