package com.winemall.gateway.entries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import com.winemall.gateway.authentication.AccessToken;
import com.winemall.gateway.problem.ProblemWriter;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.routing.RequestBodyFilter;
import com.winemall.tokens.RehearsalToken;
import java.util.Optional;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Puts every entry into the [EntryQueue] before a route is looked for, and writes its response.
/// Also entries that cannot be sent in a batch wait there, or they would overtake the others.
@Component
@Order(Ordered.LOWEST_PRECEDENCE)
class EntryFilter implements WebFilter {

    private static final PathPattern PATH =
            PathPatternParser.defaultInstance.parse("/api/events/*/entries");

    /// Names these requests in metrics and traces, as the route for single entries does.
    private static final Route ROUTE = route(PATH.getPatternString());

    private static final Route REHEARSAL = route("rehearsal");

    private static final int BODY_BYTES_MAX = 256;

    private final EntryQueue queue;
    private final RequestBodyFilter bodies;
    private final RehearsalToken rehearsal;
    private final ProblemWriter problems;

    EntryFilter(
            EntryQueue queue,
            RequestBodyFilter bodies,
            RehearsalToken rehearsal,
            ProblemWriter problems) {
        this.queue = queue;
        this.bodies = bodies;
        this.rehearsal = rehearsal;
        this.problems = problems;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var request = exchange.getRequest();
        if (!request.getMethod().equals(HttpMethod.POST)
                || !isForEntries(request)
                || AccessToken.of(request) == null) {
            return chain.filter(exchange);
        }
        exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, ROUTE);
        if (!hasShortBody(request.getHeaders())) {
            // Unread, so that the queue takes little memory.
            return Mono.fromFuture(queue.add(request, Optional.empty()))
                    .flatMap(outcome -> respond(exchange, chain, outcome));
        }
        return bodies.read(
                exchange,
                (complete, body) ->
                        enqueue(complete, body)
                                .flatMap(outcome -> respond(complete, chain, outcome)));
    }

    private static Route route(String id) {
        return Route.async().id(id).uri("http://order-service").predicate(_ -> true).build();
    }

    private static boolean hasShortBody(HttpHeaders headers) {
        return headers.getContentLength() <= BODY_BYTES_MAX
                && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING);
    }

    /// Routes also match with a slash at the end.
    private static boolean isForEntries(ServerHttpRequest request) {
        var match = PATH.matchStartOfPath(request.getPath());
        return match != null && match.getPathRemaining().value().length() <= 1;
    }

    private Mono<Outcome> enqueue(ServerWebExchange exchange, byte[] body) {
        var entry = Entry.of(exchange.getRequest(), body, rehearsal);
        if (entry.filter(Entry::rehearsal).isPresent()) {
            exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, REHEARSAL);
        }
        return Mono.fromFuture(queue.add(exchange.getRequest(), entry));
    }

    private Mono<Void> respond(ServerWebExchange exchange, WebFilterChain chain, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Response response -> write(exchange, response);
            case Outcome.Alone(var hasPermit) -> alone(exchange, chain, hasPermit);
            case Outcome.Again _ -> alone(exchange, chain, true);
            case Outcome.TooManyRequests(var delay) -> problems.tooManyRequests(exchange, delay);
            case Outcome.Unavailable _ -> problems.unavailable(exchange);
        };
    }

    /// On another thread than the queue's.
    private static Mono<Void> alone(
            ServerWebExchange exchange, WebFilterChain chain, boolean hasPermit) {
        if (hasPermit) {
            exchange.getAttributes().put(RateLimiter.GRANTED, true);
        }
        return Mono.defer(() -> chain.filter(exchange)).subscribeOn(Schedulers.parallel());
    }

    private Mono<Void> write(ServerWebExchange exchange, Outcome.Response answer) {
        var status = HttpStatusCode.valueOf(answer.status());
        if (status.isSameCodeAs(HttpStatus.SERVICE_UNAVAILABLE)) {
            return problems.unavailable(exchange);
        }
        var body = answer.body().getBytes(UTF_8);
        var response = exchange.getResponse();
        response.setStatusCode(status);
        var headers = response.getHeaders();
        headers.setAll(answer.headers());
        headers.set(
                HttpHeaders.CONTENT_TYPE,
                status.isError()
                        ? MediaType.APPLICATION_PROBLEM_JSON_VALUE
                        : MediaType.APPLICATION_JSON_VALUE);
        headers.setCacheControl("no-store");
        headers.setContentLength(body.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
    }
}
