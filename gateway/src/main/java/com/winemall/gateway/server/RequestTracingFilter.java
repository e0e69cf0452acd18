package com.winemall.gateway.server;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import com.winemall.settings.http.Backpressure;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.webflux.autoconfigure.WebHttpHandlerBuilderCustomizer;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import reactor.core.publisher.Mono;

/// Times each request, and gives a span to each one that Spring serves. It replaces Spring's
/// observation of requests, which took a fifth of a request's processor time.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
public class RequestTracingFilter implements WebFilter, WebHttpHandlerBuilderCustomizer {

    /// The response header that carries the correlation ID.
    public static final String HEADER = "X-Request-Id";

    /// The tag `uri` of a request that has reached no route.
    static final String NO_ROUTE = "none";

    private static final List<HttpMethod> METHODS = List.of(HttpMethod.values());
    private static final String OTHER = "OTHER";

    private final Propagator propagator;
    private final MeterRegistry meters;
    private final Map<Kind, Timer> timers = new ConcurrentHashMap<>();

    RequestTracingFilter(Propagator propagator, MeterRegistry meters) {
        this.propagator = propagator;
        this.meters = meters;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var span = start(exchange.getRequest().getHeaders());
        exchange.getAttributes()
                .put(RequestTrace.ATTRIBUTE, new RequestTrace(span, System.nanoTime()));
        exchange.getResponse().getHeaders().set(HEADER, span.context().traceId());
        return chain.filter(exchange);
    }

    private Span start(HttpHeaders headers) {
        return propagator
                .extract(headers, RequestTracingFilter::header)
                .kind(Span.Kind.SERVER)
                .start();
    }

    /// Returns the id that a request has until it gets a span, which a direct or rejected request
    /// never does. It is the id of the client's trace, if the client has sent one.
    String traceIdOf(HttpHeaders headers) {
        if (!headers.containsHeader("traceparent")) {
            return IdGenerator.random().generateTraceId();
        }
        var span = start(headers);
        span.abandon();
        return span.context().traceId();
    }

    /// Times a request that has not passed this filter.
    void record(
            HttpMethod method,
            String route,
            HttpStatusCode status,
            HttpHeaders responseHeaders,
            long startNanos) {
        record(
                new Kind(method(method), route, status, isBackpressure(status, responseHeaders)),
                startNanos);
    }

    @Override
    public void customize(WebHttpHandlerBuilder builder) {
        builder.httpHandlerDecorator(handler ->
                (request, response) ->
                        handler.handle(request, response).doFinally(_ -> end(request, response)));
    }

    private void end(ServerHttpRequest request, ServerHttpResponse response) {
        if (request.getAttributes().get(RequestTrace.ATTRIBUTE) instanceof RequestTrace trace) {
            var kind =
                    new Kind(
                            method(request.getMethod()),
                            route(request),
                            response.getStatusCode(),
                            isBackpressure(response.getStatusCode(), response.getHeaders()));
            record(kind, trace.startNanos());
            if (!trace.span().isNoop()) {
                trace.span()
                        .name(kind.method() + " " + kind.route())
                        .tag("http.response.status_code", kind.status());
            }
            trace.span().end();
        }
    }

    private void record(Kind kind, long startNanos) {
        timers.computeIfAbsent(kind, this::timer)
                .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Kind kind) {
        return Timer.builder("http.server.requests")
                .tag("method", kind.method())
                .tag("uri", kind.route())
                .tag("status", kind.status())
                .tag("backpressure", Boolean.toString(kind.backpressure()))
                .register(meters);
    }

    /// Every 429 is deliberate, but a 503 only if the gateway or the service has marked it.
    private static boolean isBackpressure(@Nullable HttpStatusCode status, HttpHeaders headers) {
        return HttpStatus.TOO_MANY_REQUESTS.equals(status)
                || (HttpStatus.SERVICE_UNAVAILABLE.equals(status)
                        && headers.containsHeader(Backpressure.HEADER));
    }

    /// Unknown methods share one tag, so that clients cannot inflate metric cardinality.
    private static String method(HttpMethod method) {
        return METHODS.contains(method) ? method.name() : OTHER;
    }

    private static String route(ServerHttpRequest request) {
        return request.getAttributes().get(GATEWAY_ROUTE_ATTR) instanceof Route route
                ? route.getId()
                : NO_ROUTE;
    }

    private static @Nullable String header(@Nullable HttpHeaders headers, String name) {
        return headers == null ? null : headers.getFirst(name);
    }

    /// The tags of a timer.
    private record Kind(
            String method, String route, @Nullable HttpStatusCode response, boolean backpressure) {

        String status() {
            return response == null ? OTHER : Integer.toString(response.value());
        }
    }
}
