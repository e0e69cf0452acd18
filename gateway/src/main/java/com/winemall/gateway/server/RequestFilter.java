package com.winemall.gateway.server;

import reactor.core.publisher.Mono;

/// A rule for all requests. [RequestDispatcher] applies each such bean, in the order of its
/// `@Order`, before a [DirectRoute] or Spring gets the request (ADR 76).
///
/// A filter runs on an event loop for each visitor of a crowd, so it has to be cheap and must not
/// block. It cannot read the body, and does not know yet who is logged in.
public interface RequestFilter {

    /// Responds to the request, or passes it to `next`.
    Mono<Void> filter(NettyExchange exchange, Chain next);

    /// The remaining filters, followed by the route.
    interface Chain {

        Mono<Void> filter(NettyExchange exchange);
    }
}
