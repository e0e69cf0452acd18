package com.winemall.gateway.access;

import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.http.CataloguePaths;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/// Reserves the [CataloguePaths] for staff and API keys while the shop is not open. The rule is in
/// the gateway because product-service and coupon-service lack the properties from which the
/// default launch status follows.
@Component
public class OpeningFilter implements GlobalFilter, Ordered {

    public static final String REJECTION_DETAIL =
            "The catalogue is available once the merchant has opened the shop";

    private static final List<PathPattern> CATALOGUE =
            CataloguePaths.PATTERNS.stream().map(PathPatternParser.defaultInstance::parse).toList();

    private final CurrentSettings settings;
    private final ProblemWriter problems;

    OpeningFilter(CurrentSettings settings, ProblemWriter problems) {
        this.settings = settings;
        this.problems = problems;
    }

    /// Follows [AuthenticationFilter].
    @Override
    public int getOrder() {
        return -90;
    }

    /// @param token a verified token; null for a visitor who is not logged in
    public boolean admits(@Nullable Jwt token) {
        return settings.get().opening().open() || (token != null && AccessToken.isOfStaff(token));
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return admits(AccessToken.verified(exchange)) || !isGuarded(exchange.getRequest())
                ? chain.filter(exchange)
                : problems.write(exchange, GatewayProblem.SHOP_NOT_OPEN, REJECTION_DETAIL);
    }

    /// Customers can always withdraw an entry or a subscription.
    private static boolean isGuarded(ServerHttpRequest request) {
        var path = request.getPath().pathWithinApplication();
        return !request.getMethod().equals(HttpMethod.DELETE)
                && CATALOGUE.stream().anyMatch(pattern -> pattern.matches(path));
    }
}
