package com.winemall.gateway.access;

import com.winemall.gateway.server.Client;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.gateway.server.Quota;
import com.winemall.gateway.server.Quotas;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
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
        // Authentication may have added a token to the headers, in place of a cookie or an API key.
        if (HeaderLimits.areExceeded(request.getURI().toString(), request.getHeaders())) {
            return problems.write(exchange, GatewayProblem.INVALID_REQUEST, HeaderLimits.REFUSAL);
        }
        var client = AccessToken.clientOf(exchange);
        exchange.getAttributes().put(Client.ATTRIBUTE, client);
        return requests.during(client, () -> chain.filter(exchange));
    }
}
