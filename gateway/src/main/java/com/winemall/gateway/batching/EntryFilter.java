package com.winemall.gateway.batching;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import com.winemall.gateway.access.AccessToken;
import com.winemall.gateway.access.RequestBodyFilter;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

/// Intercepts entry and claim requests before routing, and hands them to [EntryService]. A request
/// without a token falls through to the routes, which reject it.
///
/// This must be the last web filter, because it short-circuits the chain.
@Component
@Order(Ordered.LOWEST_PRECEDENCE)
class EntryFilter implements WebFilter {

    private static final Pattern JSON =
            Pattern.compile("application/([\\w.-]+\\+)?json\\s*(;.*)?", Pattern.CASE_INSENSITIVE);

    private final ProblemWriter problems;
    private final List<Target> targets = Stream.of(PoolKind.values()).map(Target::of).toList();
    private final EntryService entries;
    private final RequestBodyFilter requestBodyFilter;

    EntryFilter(ProblemWriter problems, EntryService entries, RequestBodyFilter requestBodyFilter) {
        this.problems = problems;
        this.entries = entries;
        this.requestBodyFilter = requestBodyFilter;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var request = exchange.getRequest();
        if (!request.getMethod().equals(HttpMethod.POST)) {
            return chain.filter(exchange);
        }
        for (var target : targets) {
            var poolId = target.poolIn(request);
            var token = poolId == null ? null : AccessToken.of(request);
            if (poolId != null && token != null) {
                exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, target.route());
                return requestBodyFilter.read(
                        exchange,
                        (_, body) ->
                                enter(
                                        exchange,
                                        entry(
                                                target.kind(),
                                                poolId,
                                                token,
                                                body,
                                                request.getHeaders())));
            }
        }
        return chain.filter(exchange);
    }

    /// A claim's body is ignored.
    private static Entry entry(
            PoolKind kind, String poolId, String token, byte[] body, HttpHeaders headers) {
        return new Entry(
                kind,
                poolId,
                token,
                kind == PoolKind.COUPON_CAMPAIGN ? new byte[0] : body,
                headers.getFirst("Idempotency-Key"),
                headers.getFirst("Queue-Ticket"));
    }

    private Mono<Void> enter(ServerWebExchange exchange, Entry entry) {
        var request = exchange.getRequest();
        if (!PoolKind.isPoolId(entry.poolId())) {
            return problems.write(
                    exchange, GatewayProblem.INVALID_REQUEST, "The id in the path is malformed");
        }
        if (entry.body().length > 0 && !isJson(request.getHeaders())) {
            return problems.write(
                    exchange,
                    GatewayProblem.UNSUPPORTED_MEDIA_TYPE,
                    "Send the body as application/json");
        }
        var source = new EntrySource(Client.addressOf(request), false, null);
        return Mono.fromFuture(entries.add(source, entry))
                .flatMap(outcome ->
                        write(
                                entries.response(source, outcome, entry.path()),
                                exchange.getResponse()));
    }

    private static boolean isJson(HttpHeaders headers) {
        var type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        return type != null && JSON.matcher(type).matches();
    }

    private static Mono<Void> write(EntryResponse entryResponse, ServerHttpResponse response) {
        var status = HttpStatusCode.valueOf(entryResponse.status());
        var body = entryResponse.body().getBytes(UTF_8);
        var headers = response.getHeaders();
        response.setStatusCode(status);
        headers.setAll(entryResponse.headers());
        headers.setContentType(
                status.isError() ? MediaType.APPLICATION_PROBLEM_JSON : MediaType.APPLICATION_JSON);
        if (entryResponse.status() == GatewayProblem.UNAUTHENTICATED.status()) {
            headers.set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
        }
        headers.setCacheControl("no-store");
        headers.setContentLength(body.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
    }

    /// @param route the route that labels these requests in metrics and traces
    private record Target(PoolKind kind, PathPattern path, Route route) {

        static Target of(PoolKind kind) {
            var path = kind.path("*");
            var service = "http://" + kind.upstream().service().label();
            return new Target(
                    kind,
                    PathPatternParser.defaultInstance.parse(kind.path("{id}")),
                    Route.async().id(path).uri(service).predicate(_ -> true).build());
        }

        /// Returns null if the request is for another path.
        @Nullable String poolIn(ServerHttpRequest request) {
            var match = path.matchAndExtract(request.getPath());
            return match == null ? null : match.getUriVariables().get("id");
        }
    }
}
