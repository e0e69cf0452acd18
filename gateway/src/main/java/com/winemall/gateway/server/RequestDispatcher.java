package com.winemall.gateway.server;

import com.winemall.gateway.client.QuotaExceededException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.reactor.netty.NettyRouteProvider;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/// The front controller for all requests except assets. It runs the [RequestFilter] chain, then
/// dispatches to a [DirectRoute] or to Spring (ADR 12).
@Component
class RequestDispatcher implements NettyRouteProvider {

    private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

    private final RequestFilter.Chain chain;
    private final List<DirectRoute> directRoutes;
    private final RequestTracingFilter tracing;
    private final ProblemWriter problems;
    private final Supplier<HttpHandler> spring;

    RequestDispatcher(
            List<RequestFilter> filters,
            List<DirectRoute> directRoutes,
            RequestTracingFilter tracing,
            ProblemWriter problems,
            ObjectProvider<HttpHandler> spring) {
        this.chain = chainOf(filters, this::serve);
        this.directRoutes = directRoutes;
        this.tracing = tracing;
        this.problems = problems;
        // Spring creates its handler after the web server.
        this.spring = SingletonSupplier.of(() -> spring.getObject());
    }

    private static RequestFilter.Chain chainOf(
            List<RequestFilter> filters, RequestFilter.Chain end) {
        var chain = end;
        for (var filter : filters.reversed()) {
            var next = chain;
            chain = exchange -> filter.filter(exchange, next);
        }
        return chain;
    }

    @Override
    public HttpServerRoutes apply(HttpServerRoutes routes) {
        return routes.route(
                _ -> true,
                (request, response) -> dispatch(request, response, directRouteOf(request)));
    }

    private @Nullable DirectRoute directRouteOf(HttpServerRequest request) {
        var method = HttpMethod.valueOf(request.method().name());
        var path = NettyExchange.pathOf(request);
        for (var route : directRoutes) {
            if (route.matches(method, path) && route.accepts(request)) {
                return route;
            }
        }
        return null;
    }

    /// A request that falls through its direct route is filtered again, because proxied requests
    /// have stricter limits.
    private Mono<Void> dispatch(
            HttpServerRequest request, HttpServerResponse response, @Nullable DirectRoute route) {
        long start = System.nanoTime();
        var exchange = new NettyExchange(request, response, route, problems);
        return Mono.defer(() -> chain.filter(exchange))
                .onErrorResume(failure -> fail(exchange, failure))
                .then(
                        Mono.defer(() ->
                                exchange.hasFallenThrough()
                                        ? dispatch(request, response, null)
                                        : Mono.empty()))
                .doFinally(_ -> {
                    if (!exchange.hasFallenThrough() && !exchange.isDelegated()) {
                        var name = route == null ? RequestTracingFilter.NO_ROUTE : route.name();
                        var status = HttpStatusCode.valueOf(response.status().code());
                        tracing.record(
                                exchange.method(), name, status, exchange.responseHeaders(), start);
                    }
                });
    }

    private Mono<Void> serve(NettyExchange exchange) {
        var route = exchange.directRoute();
        return route == null ? exchange.delegateTo(spring.get()) : route.handle(exchange);
    }

    /// Spring handles its own errors, so it is too late to respond to one that it propagates.
    private static Mono<Void> fail(NettyExchange exchange, Throwable failure) {
        if (exchange.hasResponded()
                || exchange.isDelegated()
                || failure instanceof AbortedException) {
            return Mono.error(failure);
        }
        if (failure instanceof QuotaExceededException rejection) {
            return rejection.isOwnShare()
                    ? exchange.tooManyRequests(ProblemWriter.RETRY_AFTER)
                    : exchange.overloaded();
        }
        log.atError()
                .addKeyValue(
                        "traceId", exchange.responseHeaders().getFirst(RequestTracingFilter.HEADER))
                .addKeyValue("path", exchange.path())
                .log("unexpected error", failure);
        return exchange.reject(GatewayProblem.INTERNAL_ERROR, "The error was logged");
    }
}
