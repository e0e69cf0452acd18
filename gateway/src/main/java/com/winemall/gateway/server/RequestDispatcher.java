package com.winemall.gateway.server;

import com.winemall.gateway.overload.LoadShedding;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import com.winemall.gateway.ratelimit.QuotaExceeded;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import com.winemall.gateway.tracing.RequestTracing;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.reactor.netty.NettyRouteProvider;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ReactorHttpHandlerAdapter;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/// Hands requests to each [DirectRoute]. It first applies the rules of the web filters, in their
/// order. Each rule stays in the class of its filter, so both kinds of request have the same ones.
@Component
class RequestDispatcher implements NettyRouteProvider {

    private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

    private final List<DirectRoute> all;
    private final RequestTracing metrics;
    private final ShopUrlFilter shopUrl;
    private final Drain drain;
    private final ResponseHeaders responseHeaders;
    private final LoadShedding shedding;
    private final OpenRequests open;
    private final OriginFilter origins;
    private final ProblemWriter problems;
    private final Supplier<ReactorHttpHandlerAdapter> spring;

    RequestDispatcher(
            List<DirectRoute> all,
            RequestTracing metrics,
            ShopUrlFilter shopUrl,
            Drain drain,
            ResponseHeaders responseHeaders,
            LoadShedding shedding,
            OpenRequests open,
            OriginFilter origins,
            ProblemWriter problems,
            ObjectProvider<HttpHandler> spring) {
        this.all = all;
        this.metrics = metrics;
        this.shopUrl = shopUrl;
        this.drain = drain;
        this.responseHeaders = responseHeaders;
        this.shedding = shedding;
        this.open = open;
        this.origins = origins;
        this.problems = problems;
        // Spring creates its handler after the web server.
        this.spring = SingletonSupplier.of(() -> new ReactorHttpHandlerAdapter(spring.getObject()));
    }

    @Override
    public HttpServerRoutes apply(HttpServerRoutes routes) {
        for (var route : all) {
            routes.route(
                    request ->
                            route.matches(
                                            HttpMethod.valueOf(request.method().name()),
                                            NettyExchange.pathOf(request))
                                    && route.accepts(request),
                    (request, response) -> serve(route, request, response));
        }
        return routes;
    }

    private Mono<Void> serve(
            DirectRoute route, HttpServerRequest request, HttpServerResponse response) {
        long start = System.nanoTime();
        var exchange =
                new NettyExchange(request, response, shopUrl.originOf(request), problems, open);
        var id = metrics.traceIdOf(exchange.headers());
        drain.announce(exchange.headers(), exchange.responseHeaders());
        responseHeaders.addTo(exchange.responseHeaders(), exchange.isHttps(), id);
        return admit(route, exchange)
                .onErrorResume(failure ->
                        response.hasSentHeaders() || failure instanceof AbortedException
                                ? Mono.error(failure)
                                : fail(exchange, id, failure))
                .then(
                        Mono.defer(() ->
                                exchange.isPassedOn()
                                        ? spring.get().apply(request, response)
                                        : Mono.empty()))
                .doFinally(_ -> {
                    if (!exchange.isPassedOn()) {
                        var status = HttpStatusCode.valueOf(response.status().code());
                        metrics.record(exchange.method(), route.name(), status, start);
                    }
                });
    }

    private Mono<Void> admit(DirectRoute route, NettyExchange exchange) {
        var headers = exchange.headers();
        if (shedding.sheds(exchange.method(), exchange.path(), headers)) {
            return LoadShedding.isForDocument(headers)
                    ? exchange.send(
                            HttpStatus.SERVICE_UNAVAILABLE.value(),
                            shedding.busyPage(exchange.responseHeaders()))
                    : exchange.unavailable();
        }
        if (!origins.allows(headers.getOrigin(), exchange.origin())) {
            return exchange.refuse(
                    GatewayProblem.FORBIDDEN,
                    origins.explainRefusal(headers.getOrigin(), exchange.origin()));
        }
        var fault = UpstreamLimits.faultOf(exchange.url(), headers, route.hasWebSocket());
        if (fault != null) {
            return exchange.refuse(GatewayProblem.INVALID_REQUEST, fault);
        }
        return open.during(new Client(null, exchange.address()), () -> route.answer(exchange));
    }

    private static Mono<Void> fail(NettyExchange exchange, String id, Throwable failure) {
        if (failure instanceof QuotaExceeded refusal) {
            return refusal.isOwnShare()
                    ? exchange.tooManyRequests(ProblemWriter.RETRY_AFTER)
                    : exchange.unavailable();
        }
        log.atError()
                .addKeyValue("traceId", id)
                .addKeyValue("path", exchange.path())
                .log("unexpected error", failure);
        return exchange.refuse(GatewayProblem.INTERNAL_ERROR, "The error was logged");
    }
}
