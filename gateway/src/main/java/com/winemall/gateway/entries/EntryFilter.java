package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import com.winemall.gateway.authentication.AccessToken;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.server.RequestBodyFilter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Hands each request for an entry or a claim to [Entries] before a route is looked for, and writes
/// its response. Requests that cannot be sent in a batch wait in the queue, too, because they would
/// otherwise overtake the others.
@Component
@Order(Ordered.LOWEST_PRECEDENCE)
class EntryFilter implements WebFilter {

    private static final int BODY_BYTES_MAX = 256;
    private static final Pattern BODY =
            Pattern.compile("\\{\\s*(?:\"quantity\"\\s*:\\s*([1-9]\\d{0,3})\\s*)?}");

    private final List<Target> targets = Stream.of(PoolKind.values()).map(Target::of).toList();
    private final Entries entries;
    private final RequestBodyFilter bodies;

    EntryFilter(Entries entries, RequestBodyFilter bodies) {
        this.entries = entries;
        this.bodies = bodies;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var request = exchange.getRequest();
        if (!request.getMethod().equals(HttpMethod.POST)) {
            return chain.filter(exchange);
        }
        var target = targets.stream().filter(it -> it.matches(request)).findFirst().orElse(null);
        var token = target == null ? null : AccessToken.of(request);
        if (target == null || token == null) {
            return chain.filter(exchange);
        }
        exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, target.route());
        if (!hasShortBody(request.getHeaders())) {
            // The body stays unread, so that the queue takes little memory.
            return enqueue(exchange, chain, target.kind(), Optional.empty());
        }
        return bodies.read(
                exchange,
                (complete, body) ->
                        enqueue(complete, chain, target.kind(), entryOf(request, token, body)));
    }

    private static boolean hasShortBody(HttpHeaders headers) {
        return headers.getContentLength() <= BODY_BYTES_MAX
                && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING);
    }

    /// Returns empty if the request does not have the usual form. It may still be valid, so it is
    /// sent as a single request and its service validates it.
    private static Optional<Entry> entryOf(ServerHttpRequest request, String token, byte[] body) {
        var headers = request.getHeaders();
        var json = BODY.matcher(body.length == 0 ? "{}" : new String(body, UTF_8));
        if (!json.matches() || (body.length > 0 && !isJson(headers))) {
            return Optional.empty();
        }
        return Entry.of(
                request.getURI().getRawPath(),
                token,
                json.group(1) == null ? 1 : Integer.parseInt(json.group(1)),
                headers.getFirst("Idempotency-Key"),
                headers.getFirst("Queue-Ticket"));
    }

    private static boolean isJson(HttpHeaders headers) {
        var type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        return type != null
                && (type.equals(MediaType.APPLICATION_JSON_VALUE)
                        || type.startsWith(MediaType.APPLICATION_JSON_VALUE + ";"));
    }

    private Mono<Void> enqueue(
            ServerWebExchange exchange,
            WebFilterChain chain,
            PoolKind kind,
            Optional<Entry> entry) {
        var request = exchange.getRequest();
        return Mono.fromFuture(
                        entries.add(
                                kind,
                                new Sender(RateLimiter.Client.addressOf(request), false),
                                entry))
                .flatMap(outcome ->
                        outcome instanceof Outcome.Alone(var hasPermit)
                                ? alone(exchange, chain, hasPermit)
                                : write(
                                        entries.response(outcome, request.getURI().getRawPath()),
                                        exchange.getResponse()));
    }

    /// Passes the request on to the ordinary routes. That happens on another thread, so that the
    /// queue's thread is not held up.
    private static Mono<Void> alone(
            ServerWebExchange exchange, WebFilterChain chain, boolean hasPermit) {
        if (hasPermit) {
            exchange.getAttributes().put(RateLimiter.GRANTED, true);
        }
        return Mono.defer(() -> chain.filter(exchange)).subscribeOn(Schedulers.parallel());
    }

    private static Mono<Void> write(EntryResponse answer, ServerHttpResponse response) {
        var status = HttpStatusCode.valueOf(answer.status());
        var body = answer.body().getBytes(UTF_8);
        var headers = response.getHeaders();
        response.setStatusCode(status);
        headers.setAll(answer.headers());
        headers.setContentType(
                status.isError() ? MediaType.APPLICATION_PROBLEM_JSON : MediaType.APPLICATION_JSON);
        headers.setCacheControl("no-store");
        headers.setContentLength(body.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
    }

    /// @param route names these requests in metrics and traces, as the route for single ones does
    private record Target(PoolKind kind, PathPattern path, Route route) {

        static Target of(PoolKind kind) {
            var path = kind.path("*");
            var service = "http://" + kind.upstream().service().label();
            return new Target(
                    kind,
                    PathPatternParser.defaultInstance.parse(path),
                    Route.async().id(path).uri(service).predicate(_ -> true).build());
        }

        /// A trailing slash is accepted, because the routes accept it, too.
        boolean matches(ServerHttpRequest request) {
            var match = path.matchStartOfPath(request.getPath());
            return match != null && match.getPathRemaining().value().length() <= 1;
        }
    }
}
