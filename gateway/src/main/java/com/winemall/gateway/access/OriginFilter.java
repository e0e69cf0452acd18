package com.winemall.gateway.access;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.RequestFilter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Rejects cross-origin requests unless `winemall.cors` allows the origin. Behind a misconfigured
/// proxy the shop's own requests look cross-origin, so the error names the setting to change.
@Component
@Order(5)
class OriginFilter implements RequestFilter {

    private static final Logger log = LoggerFactory.getLogger(OriginFilter.class);

    private static final String ADVICE =
            "If these are the shop's own pages, set winemall.shop.url to their origin, and let the"
                    + " proxy pass the Host header";

    /// Warnings are throttled because any client can cause a rejection.
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private final AtomicReference<Instant> nextWarning = new AtomicReference<>(Instant.MIN);
    private final CorsResponseFilter cors;
    private final Clock clock;

    OriginFilter(CorsResponseFilter cors, Clock clock) {
        this.cors = cors;
        this.clock = clock;
    }

    @Override
    public Mono<Void> filter(NettyExchange exchange, Chain next) {
        var origin = exchange.headers().getOrigin();
        var target = exchange.origin();
        if (origin == null
                || origin.equalsIgnoreCase(target)
                || cors.allows(origin, exchange.parsedPath())) {
            return next.filter(exchange);
        }
        if (isWarningDue()) {
            log.atWarn()
                    .addKeyValue("origin", origin)
                    .addKeyValue("target", target)
                    .log("cross-origin request rejected. " + ADVICE);
        }
        return exchange.reject(
                GatewayProblem.FORBIDDEN,
                "Pages of %s may not send this request to %s. %s"
                        .formatted(origin, target, ADVICE));
    }

    private boolean isWarningDue() {
        var now = clock.instant();
        var next = nextWarning.get();
        return !now.isBefore(next) && nextWarning.compareAndSet(next, now.plus(WARNING_INTERVAL));
    }
}
