package com.winemall.gateway.access;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// A bulkhead for proxied requests. Each holds a queue slot and then an upstream connection until
/// its client has read the response.
@Component
class UpstreamBulkheadFilter implements GlobalFilter, Ordered {

    /// Smaller than a service's connection pool, which leaves headroom for the gateway's own
    /// requests, such as entry batches.
    private static final int REQUESTS_MAX = 8_000;

    private static final int PER_ADDRESS_MAX = 1_000;
    private static final int PER_CALLER_MAX = 250;

    private final Quota requests;
    private final ProblemWriter problems;

    UpstreamBulkheadFilter(QuotaFactory quotas, ProblemWriter problems) {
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
        if (HeaderLimitFilter.areExceeded(request.getURI().toString(), request.getHeaders())) {
            return problems.write(
                    exchange, GatewayProblem.INVALID_REQUEST, HeaderLimitFilter.REJECTION_DETAIL);
        }
        var client = AccessToken.clientOf(exchange);
        exchange.getAttributes().put(Client.ATTRIBUTE, client);
        return requests.during(client, () -> chain.filter(exchange));
    }
}
