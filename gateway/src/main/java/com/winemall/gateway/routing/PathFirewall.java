package com.winemall.gateway.routing;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.security.web.server.firewall.ServerExchangeRejectedException;
import org.springframework.security.web.server.firewall.StrictServerWebExchangeFirewall;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Prevents path traversal by rejecting ambiguous paths, such as those with `..` or an encoded
/// slash.
@Component
class PathFirewall implements GlobalFilter, Ordered {

    private final StrictServerWebExchangeFirewall firewall = new StrictServerWebExchangeFirewall();
    private final ProblemWriter problems;

    PathFirewall(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    public int getOrder() {
        return -200;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return firewall.getFirewalledExchange(exchange)
                .flatMap(_ -> chain.filter(exchange))
                .onErrorResume(
                        ServerExchangeRejectedException.class,
                        _ ->
                                problems.write(
                                        exchange,
                                        GatewayProblem.INVALID_REQUEST,
                                        "The path must be normalized"));
    }
}
