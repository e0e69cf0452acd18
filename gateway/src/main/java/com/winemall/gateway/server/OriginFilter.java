package com.winemall.gateway.server;

import com.winemall.gateway.authentication.PublicPaths;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsProcessor;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.cors.reactive.DefaultCorsProcessor;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Applies the CORS rules. Behind a misconfigured proxy, requests of the shop's own pages look like
/// cross-origin requests, so a refusal says which setting to change.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 5)
class OriginFilter implements WebFilter {

    private static final Logger log = LoggerFactory.getLogger(OriginFilter.class);

    private static final String ADVICE =
            "If these are the shop's own pages, set winemall.shop.url to their origin, and let the"
                    + " proxy pass the Host header";

    /// Warnings are throttled because any client can cause a refusal.
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    private final CorsProcessor processor = new DefaultCorsProcessor();
    private final CorsConfiguration cors = new CorsConfiguration();

    /// Mail programs that run in a browser unsubscribe from their own origin (RFC 8058).
    private final CorsConfiguration anyOrigin = new CorsConfiguration().applyPermitDefaultValues();

    private final AtomicReference<Instant> nextWarning = new AtomicReference<>(Instant.MIN);
    private final ProblemWriter problems;
    private final Clock clock;

    /// @param allowedOrigins origins whose pages may call the API, or patterns like
    ///   `http://localhost:[*]`
    @ConfigurationProperties("winemall.cors")
    record CorsSettings(@DefaultValue List<String> allowedOrigins) {}

    OriginFilter(CorsSettings settings, ProblemWriter problems, Clock clock) {
        this.problems = problems;
        this.clock = clock;
        cors.setAllowedOriginPatterns(settings.allowedOrigins());
        cors.setAllowedMethods(List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"));
        cors.addAllowedHeader(CorsConfiguration.ALL);
        cors.setExposedHeaders(
                List.of("Location", "Retry-After", "Preference-Applied", "X-Request-Id"));
        cors.setMaxAge(Duration.ofHours(1));
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var rules = PublicPaths.isUnsubscribeLink(exchange.getRequest()) ? anyOrigin : cors;
        if (!processor.process(rules, exchange)) {
            return refuse(exchange);
        }
        return CorsUtils.isPreFlightRequest(exchange.getRequest())
                ? Mono.empty()
                : chain.filter(exchange);
    }

    private Mono<Void> refuse(ServerWebExchange exchange) {
        var request = exchange.getRequest();
        var origin = request.getHeaders().getOrigin();
        var called = request.getURI().getScheme() + "://" + request.getURI().getRawAuthority();
        return problems.write(exchange, GatewayProblem.FORBIDDEN, explainRefusal(origin, called));
    }

    /// The rule for a [DirectRoute]. Its responses have no CORS headers, because other origins need
    /// only the WebSocket.
    boolean allows(@Nullable String origin, String called) {
        return origin == null
                || origin.equalsIgnoreCase(called)
                || cors.checkOrigin(origin) != null;
    }

    /// Warns the operator, and returns the explanation for the client.
    String explainRefusal(@Nullable String origin, String called) {
        if (isWarningDue()) {
            log.atWarn()
                    .addKeyValue("origin", origin)
                    .addKeyValue("called", called)
                    .log("cross-origin request refused. " + ADVICE);
        }
        return "Pages of %s may not send this request to %s. %s".formatted(origin, called, ADVICE);
    }

    private boolean isWarningDue() {
        var now = clock.instant();
        var next = nextWarning.get();
        return !now.isBefore(next) && nextWarning.compareAndSet(next, now.plus(BETWEEN_WARNINGS));
    }
}
