package com.winemall.gateway.server;

import com.winemall.gateway.authentication.AccessToken;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import com.winemall.gateway.ratelimit.Quota;
import com.winemall.gateway.ratelimit.Quotas;
import com.winemall.gateway.ratelimit.RateLimiter.Client;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Decides whether a request may be passed on to a service. Such a request holds a place in a queue
/// and then a connection to the service, until its client has read the response.
@Component
class UpstreamLimits implements GlobalFilter, Ordered {

    /// This is less than the pool of connections to one service, so that the gateway's own calls,
    /// such as the batches of entries, always find one.
    private static final int REQUESTS_MAX = 8_000;

    private static final int PER_ADDRESS_MAX = 1_000;
    private static final int PER_CALLER_MAX = 250;

    /// A service accepts 100 headers and 8 kB, and the gateway adds a few headers of its own.
    private static final int HEADERS_MAX = 90;

    private static final int HEAD_CHARACTERS_MAX = 7_680;

    private final Quota requests;
    private final ProblemWriter problems;

    UpstreamLimits(Quotas quotas, ProblemWriter problems) {
        this.requests = quotas.create("requests", REQUESTS_MAX, PER_ADDRESS_MAX, PER_CALLER_MAX);
        this.problems = problems;
    }

    /// This filter runs before a body is read.
    @Override
    public int getOrder() {
        return -60;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        var request = exchange.getRequest();
        var fault = faultOf(request.getURI().toString(), request.getHeaders(), false);
        if (fault != null) {
            return problems.write(exchange, GatewayProblem.INVALID_REQUEST, fault);
        }
        var client = AccessToken.clientOf(exchange);
        exchange.getAttributes().put(Client.ATTRIBUTE, client);
        return requests.during(client, () -> chain.filter(exchange));
    }

    /// Returns why a request is invalid, or null. [RequestDispatcher] applies this rule, too.
    static @Nullable String faultOf(String url, HttpHeaders headers, boolean hasWebSocket) {
        if (!hasWebSocket && "websocket".equalsIgnoreCase(headers.getUpgrade())) {
            return "This path has no WebSocket";
        }
        return isTooLong(url, headers)
                ? "Send at most %d headers, with at most %d characters together with the URL"
                        .formatted(HEADERS_MAX, HEAD_CHARACTERS_MAX)
                : null;
    }

    /// Cookies are not counted, because only the calls of a session pass them on.
    private static boolean isTooLong(String url, HttpHeaders request) {
        int headers = 0;
        int characters = url.length();
        for (var header : request.headerSet()) {
            if (!header.getKey().equalsIgnoreCase(HttpHeaders.COOKIE)) {
                for (var value : header.getValue()) {
                    headers++;
                    characters += header.getKey().length() + value.length() + ": \r\n".length();
                }
            }
        }
        return headers > HEADERS_MAX || characters > HEAD_CHARACTERS_MAX;
    }
}
