package com.winemall.gateway.routing;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import java.util.Map;
import java.util.Objects;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.web.server.ServerWebExchange;

/// A route's target service and timeout profile.
public record Upstream(UpstreamService service, TimeoutProfile profile) {

    private static final String METADATA = "upstream";

    public static Upstream of(ServerWebExchange exchange) {
        Route route = exchange.getRequiredAttribute(GATEWAY_ROUTE_ATTR);
        return (Upstream) Objects.requireNonNull(route.getMetadata().get(METADATA), route::getId);
    }

    Map<String, Object> metadata() {
        return Map.of(METADATA, this);
    }

    /// As in `order-service/PAYMENT`.
    @Override
    public String toString() {
        return service.label() + "/" + profile;
    }
}
