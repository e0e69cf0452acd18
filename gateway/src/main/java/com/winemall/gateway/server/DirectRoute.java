package com.winemall.gateway.server;

import org.springframework.http.HttpMethod;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/// A fast path for high-volume requests. Netty serves them without Spring's filters and routing,
/// which would cost more than the response itself (ADR 12).
///
/// Every [RequestFilter] has already run. The route handles its own authentication and rate
/// limiting, and the request body is not read. Implementations run on the event loops, so they must
/// be thread-safe and must not block.
public interface DirectRoute {

    /// The value of the `uri` metric tag.
    String name();

    /// This is called for each request to the gateway, so it has to be cheap.
    ///
    /// @param path the raw request path, without the query string
    boolean matches(HttpMethod method, String path);

    /// A further condition for a request that matches, such as one about its headers.
    default boolean accepts(HttpServerRequest request) {
        return true;
    }

    /// Whether this route accepts WebSocket upgrades.
    default boolean hasWebSocket() {
        return false;
    }

    /// Responds without blocking the calling thread.
    Mono<Void> handle(NettyExchange exchange);
}
