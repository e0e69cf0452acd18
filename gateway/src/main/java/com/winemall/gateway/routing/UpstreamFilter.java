package com.winemall.gateway.routing;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import com.winemall.gateway.client.Client;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.RouteToRequestUrlFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Applies the request queue, load balancing and the timeout to a proxied request.
@Component
class UpstreamFilter implements GlobalFilter, Ordered {

    private final ServiceBulkhead serviceBulkhead;
    private final LoadBalancer loadBalancer;
    private final ServiceTimeoutPolicy timeouts;

    UpstreamFilter(
            ServiceBulkhead serviceBulkhead,
            LoadBalancer loadBalancer,
            ServiceTimeoutPolicy timeouts) {
        this.serviceBulkhead = serviceBulkhead;
        this.loadBalancer = loadBalancer;
        this.timeouts = timeouts;
    }

    @Override
    public int getOrder() {
        return RouteToRequestUrlFilter.ROUTE_TO_URL_FILTER_ORDER + 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        var upstream = Upstream.of(exchange);
        Client client = exchange.getRequiredAttribute(Client.ATTRIBUTE);
        return serviceBulkhead.execute(
                upstream, client, () -> send(upstream, client, exchange, chain));
    }

    private Mono<Void> send(
            Upstream upstream,
            Client client,
            ServerWebExchange exchange,
            GatewayFilterChain chain) {
        URI url = exchange.getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR);
        var query = url.getRawQuery();
        var target = query == null ? url.getRawPath() : url.getRawPath() + "?" + query;
        var timeout = timeout(upstream.profile(), exchange);
        return loadBalancer.call(
                upstream,
                client,
                address -> {
                    var call =
                            Mono.defer(
                                            () -> {
                                                ServerWebExchangeUtils.reset(exchange);
                                                exchange.getAttributes()
                                                        .put(
                                                                GATEWAY_REQUEST_URL_ATTR,
                                                                URI.create(address + target));
                                                return chain.filter(exchange);
                                            })
                                    .timeout(timeout);
                    return isRetryable(exchange)
                            ? call.onErrorResume(UpstreamFilter::wasStale, _ -> call)
                            : call;
                });
    }

    private Duration timeout(TimeoutProfile profile, ServerWebExchange exchange) {
        var timeout = timeouts.of(profile);
        var wait = PreferWait.of(exchange.getRequest().getHeaders());
        return profile == TimeoutProfile.WAITING && wait != null ? timeout.plus(wait) : timeout;
    }

    private static boolean isRetryable(ServerWebExchange exchange) {
        var method = exchange.getRequest().getMethod();
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    /// Whether the service may have closed an idle connection just as the gateway reused it.
    private static boolean wasStale(Throwable failure) {
        return failure instanceof IOException && !(failure instanceof ConnectException);
    }
}
