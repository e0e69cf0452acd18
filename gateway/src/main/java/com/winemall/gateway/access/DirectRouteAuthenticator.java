package com.winemall.gateway.access;

import com.winemall.gateway.access.RateLimiter.Permit;
import com.winemall.gateway.server.Client;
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
    public Mono<Void> admit(NettyExchange exchange, boolean isPublic, Admitted then) {
        return authenticator
                .identify(
                        BearerToken.of(exchange.headers()),
                        AccessCookie.of(exchange),
                        () -> AccessCookie.isSameOrigin(exchange),
                        () -> isPublic)
                .flatMap(identity -> {
                    var token = identity instanceof Identity.Customer known ? known.token() : null;
                    var client =
                            new Client(
                                    token == null ? null : token.getSubject(), exchange.address());
                    if (limits.acquireLocally(client) instanceof Permit.Later(var delay)) {
                        return exchange.tooManyRequests(delay);
                    }
                    return switch (identity) {
                        case Identity.Customer _ -> then.serve(token);
                        case Identity.Anonymous _ ->
                                isPublic
                                        ? then.serve(null)
                                        : exchange.refuse(
                                                GatewayProblem.UNAUTHENTICATED,
                                                Identity.Anonymous.REFUSAL);
                        case Identity.InvalidToken _ ->
                                exchange.refuse(
                                        GatewayProblem.UNAUTHENTICATED,
                                        Identity.InvalidToken.REFUSAL);
                        case Identity.CrossSiteRequest _ ->
                                exchange.refuse(
                                        GatewayProblem.FORBIDDEN,
                                        Identity.CrossSiteRequest.REFUSAL);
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
