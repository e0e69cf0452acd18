package com.winemall.gateway.server;

import reactor.core.publisher.Mono;

/// A filter for all requests. [RequestDispatcher] runs these beans by `@Order`, before a
/// [DirectRoute] or Spring gets the request (ADR 12).
///
/// Filters run on the event loops, so they must be cheap, thread-safe and non-blocking. They run
/// before authentication and cannot read the body.
public interface RequestFilter {

    /// Responds to the request, or passes it to `next`.
    Mono<Void> filter(NettyExchange exchange, Chain next);

    /// The remaining filters, followed by the route.
    interface Chain {

        Mono<Void> filter(NettyExchange exchange);
    }
}
