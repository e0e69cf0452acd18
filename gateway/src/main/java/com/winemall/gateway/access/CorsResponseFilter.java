package com.winemall.gateway.access;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.gateway.server.RequestTracingFilter;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsProcessor;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.cors.reactive.DefaultCorsProcessor;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/// Handles CORS preflight requests and adds CORS headers on Spring's routes. Direct routes send
/// none: other origins need only the WebSocket, to which CORS does not apply. [OriginFilter] has
/// already rejected unknown origins.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
class CorsResponseFilter implements WebFilter {

    private final CorsProcessor processor = new DefaultCorsProcessor();
    private final CorsConfiguration cors = new CorsConfiguration();

    /// Webmail clients send one-click unsubscribe requests from their own origin (RFC 8058).
    private final CorsConfiguration anyOrigin = new CorsConfiguration().applyPermitDefaultValues();

    private final ProblemWriter problems;

    /// @param allowedOrigins origins whose pages may call the API, or patterns like
    ///   `http://localhost:[*]`
    @ConfigurationProperties("winemall.cors")
    record CorsSettings(@DefaultValue List<String> allowedOrigins) {}

    CorsResponseFilter(CorsSettings settings, ProblemWriter problems) {
        this.problems = problems;
        cors.setAllowedOriginPatterns(settings.allowedOrigins());
        cors.setAllowedMethods(List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"));
        cors.addAllowedHeader(CorsConfiguration.ALL);
        cors.setExposedHeaders(
                List.of(
                        "Location",
                        "Retry-After",
                        "Preference-Applied",
                        RequestTracingFilter.HEADER));
        cors.setMaxAge(Duration.ofHours(1));
    }

    /// Whether the pages of another origin may call this path.
    boolean allows(String origin, PathContainer path) {
        return rulesFor(path).checkOrigin(origin) != null;
    }

    private CorsConfiguration rulesFor(PathContainer path) {
        return PublicPaths.isUnsubscribeLink(path) ? anyOrigin : cors;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        var request = exchange.getRequest();
        if (!processor.process(rulesFor(request.getPath().pathWithinApplication()), exchange)) {
            return problems.write(
                    exchange,
                    GatewayProblem.FORBIDDEN,
                    "Pages of another origin may not send this request");
        }
        return CorsUtils.isPreFlightRequest(request) ? Mono.empty() : chain.filter(exchange);
    }
}
