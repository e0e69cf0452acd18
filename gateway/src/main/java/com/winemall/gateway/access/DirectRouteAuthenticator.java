package com.winemall.gateway.access;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.NettyExchange;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Authenticates the caller of a [DirectRoute] and applies the rate limits, as
/// [AuthenticationFilter] does for routed requests. The limits are counted in this gateway alone.
@Component
public class DirectRouteAuthenticator {

    private final Authenticator authenticator;
    private final RateLimiter limits;

    DirectRouteAuthenticator(Authenticator authenticator, RateLimiter limits) {
        this.authenticator = authenticator;
        this.limits = limits;
    }

    /// Rejects the request, or lets the route serve it.
    ///
    /// @param isPublic whether the request needs no access token
    public Mono<Void> admit(NettyExchange exchange, boolean isPublic, Admitted handler) {
        return authenticator
                .identify(
                        BearerToken.of(exchange.headers()),
                        AccessCookie.of(exchange),
                        () -> AccessCookie.isSameOrigin(exchange),
                        () -> isPublic)
                .flatMap(identity -> {
                    var token = identity instanceof Identity.Customer user ? user.token() : null;
                    var client =
                            new Client(
                                    token == null ? null : token.getSubject(), exchange.address());
                    if (limits.acquireLocally(client) instanceof Permit.Denied(var delay)) {
                        return exchange.tooManyRequests(delay);
                    }
                    return switch (identity) {
                        case Identity.Customer _ -> handler.serve(token);
                        case Identity.Anonymous _ ->
                                isPublic
                                        ? handler.serve(null)
                                        : exchange.reject(
                                                GatewayProblem.UNAUTHENTICATED,
                                                Identity.Anonymous.REJECTION_DETAIL);
                        case Identity.InvalidToken _ ->
                                exchange.reject(
                                        GatewayProblem.UNAUTHENTICATED,
                                        Identity.InvalidToken.REJECTION_DETAIL);
                        case Identity.CrossSiteRequest _ ->
                                exchange.reject(
                                        GatewayProblem.FORBIDDEN,
                                        Identity.CrossSiteRequest.REJECTION_DETAIL);
                        case Identity.KeysUnavailable _ -> exchange.unavailable();
                    };
                });
    }

    /// The handler for an admitted request.
    public interface Admitted {

        /// @param token the verified JWT; null for an anonymous visitor
        Mono<Void> serve(@Nullable Jwt token);
    }
}
