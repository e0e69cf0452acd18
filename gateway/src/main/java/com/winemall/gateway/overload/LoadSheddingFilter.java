package com.winemall.gateway.overload;

import com.winemall.gateway.access.PublicPaths;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RequestFilter;
import com.winemall.settings.sections.Branding;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Sheds API requests of low [Priority] under overload. It runs before routing and rate limiting,
/// so a rejection is cheap. Document requests go through the [WaitingRoom] instead.
@Component
@Order(3)
class LoadSheddingFilter implements RequestFilter {

    /// This is the lowest urgency in the header `Priority` (RFC 9218). Pages send it when they
    /// poll.
    private static final String BACKGROUND = "u=7";

    private static final String VISITORS_CONNECTION = "/api/live";

    /// These endpoints are public like the catalogue, but checkout depends on them, or a rejection
    /// would be reported as an outage.
    private static final Set<String> ESSENTIAL_PATHS =
            Set.of("/api/checkout", "/api/addresses/rules", "/api/uptime");

    private final LoadMonitor load;
    private final Map<Priority, Counter> shed = new EnumMap<>(Priority.class);
    private final WaitingRoom room;

    LoadSheddingFilter(LoadMonitor load, WaitingRoom room, MeterRegistry meters) {
        this.room = room;
        this.load = load;
        for (var priority : List.of(Priority.WATCHING, Priority.BROWSING)) {
            shed.put(
                    priority,
                    Counter.builder("winemall.requests.shed")
                            .description("Requests that were rejected because of overload")
                            .tag("priority", priority.name())
                            .register(meters));
        }
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var priority = priorityOf(exchange);
        if (load.admits(priority)) {
            return serve(exchange, next);
        }
        // An admitted visitor's page works without polls and pictures, but needs the rest.
        if (priority == Priority.BROWSING || exchange.path().equals(VISITORS_CONNECTION)) {
            return room.hasAdmitted(exchange)
                    .flatMap(isAdmitted ->
                            isAdmitted ? serve(exchange, next) : shed(exchange, priority));
        }
        return shed(exchange, priority);
    }

    private Mono<Void> serve(NettyExchange exchange, Chain next) {
        return countsAsLoad(exchange)
                ? load.countRequest(exchange, () -> next.filter(exchange))
                : next.filter(exchange);
    }

    private Mono<Void> shed(NettyExchange exchange, Priority priority) {
        Objects.requireNonNull(shed.get(priority)).increment();
        return exchange.overloaded();
    }

    private static Priority priorityOf(NettyExchange exchange) {
        if (!exchange.method().equals(HttpMethod.GET)) {
            return Priority.BUYING;
        }
        var headers = exchange.headers();
        var path = exchange.path();
        if (BACKGROUND.equals(headers.getFirst("Priority")) || path.equals(VISITORS_CONNECTION)) {
            return Priority.WATCHING;
        }
        // The merchant's pictures are only decoration, and are the largest part of a sale's page.
        if (path.startsWith(Branding.PICTURES)) {
            return Priority.WATCHING;
        }
        if (ESSENTIAL_PATHS.contains(path)) {
            return Priority.BUYING;
        }
        return isCatalogueRequest(exchange) ? Priority.BROWSING : Priority.BUYING;
    }

    /// A micro-cache hit costs little more than a rejection, and misses have a quota. A request
    /// over that quota is dispatched here again, without its direct route.
    private static boolean isCatalogueRequest(NettyExchange exchange) {
        return exchange.directRoute() == null
                && exchange.path().startsWith("/api/")
                && PublicPaths.include(HttpMethod.GET, exchange.parsedPath());
    }

    /// Only GET requests without a body count as load. A client could announce a body and never
    /// send it, and so fake an overload. Direct requests share their calls to services, so they do
    /// not pile up there.
    private static boolean countsAsLoad(NettyExchange exchange) {
        var headers = exchange.headers();
        return exchange.directRoute() == null
                && exchange.method().equals(HttpMethod.GET)
                && !isUpgrade(headers)
                && headers.getContentLength() <= 0
                && !headers.containsHeader(HttpHeaders.TRANSFER_ENCODING);
    }

    private static boolean isUpgrade(HttpHeaders headers) {
        return headers.getUpgrade() != null;
    }
}
