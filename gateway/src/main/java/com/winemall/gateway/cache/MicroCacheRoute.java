package com.winemall.gateway.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.AccessToken;
import com.winemall.gateway.access.DirectRouteAuthenticator;
import com.winemall.gateway.client.QuotaExceededException;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.NettyExchange;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// Serves the frontend's requests from the [MicroCache]. Staff and other API clients bypass it.
/// Only 200 responses are served: on any other status, or if the caller lacks access, the request
/// is routed as usual. If the service does not respond, the result is a 503.
@Component
class MicroCacheRoute implements DirectRoute {

    private final MicroCache microCache;
    private final DirectRouteAuthenticator authentication;

    MicroCacheRoute(MicroCache microCache, DirectRouteAuthenticator authentication) {
        this.microCache = microCache;
        this.authentication = authentication;
    }

    @Override
    public String name() {
        return "micro-cache";
    }

    @Override
    public boolean matches(HttpMethod method, String path) {
        return method.equals(HttpMethod.GET) && path.startsWith("/api/");
    }

    @Override
    public boolean accepts(HttpServerRequest request) {
        return "same-origin".equals(request.requestHeaders().get("Sec-Fetch-Site"))
                && CachedResource.at(request.uri()).isPresent();
    }

    @Override
    public Mono<Void> handle(NettyExchange exchange) {
        return authentication.admit(exchange, true, reader -> handle(exchange, reader));
    }

    private Mono<Void> handle(NettyExchange exchange, @Nullable Jwt reader) {
        if (reader != null && AccessToken.isOfStaff(reader)) {
            return exchange.fallThrough();
        }
        var query = exchange.query();
        return microCache
                .get(query.isEmpty() ? exchange.path() : exchange.path() + "?" + query, reader)
                .filter(ServiceClient.Response::isOk)
                .map(response -> send(exchange, response))
                .onErrorComplete(QuotaExceededException.class)
                .onErrorReturn(Mono.defer(exchange::unavailable))
                .defaultIfEmpty(exchange.fallThrough())
                .flatMap(response -> response);
    }

    private static Mono<Void> send(NettyExchange exchange, ServiceClient.Response response) {
        exchange.responseHeaders().setContentType(MediaType.APPLICATION_JSON);
        exchange.responseHeaders().setCacheControl("no-store");
        return exchange.send(response.status(), response.body().getBytes(UTF_8));
    }
}
