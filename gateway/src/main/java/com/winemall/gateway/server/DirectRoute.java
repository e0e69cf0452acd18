package com.winemall.gateway.server;

import org.springframework.http.HttpMethod;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// A kind of request that each visitor of a crowd sends. The web server answers it without Spring's
/// filters and routing, which cost more than such an answer does (ADR 76).
///
/// Each [RequestFilter] has run before. The route itself authenticates the caller and applies rate
/// limits, if it needs them. The request's body is not read.
public interface DirectRoute {

    /// The tag `uri` of its requests in the metrics.
    String name();

    /// This is called for each request to the gateway, so it has to be cheap.
    ///
    /// @param path as the client has written it, without the query
    boolean matches(HttpMethod method, String path);

    /// A further condition for a request that matches, such as one about its headers.
    default boolean accepts(HttpServerRequest request) {
        return true;
    }

    /// Whether a request may ask for a WebSocket here.
    default boolean hasWebSocket() {
        return false;
    }

    /// Responds without blocking the calling thread.
    Mono<Void> answer(NettyExchange exchange);
}
