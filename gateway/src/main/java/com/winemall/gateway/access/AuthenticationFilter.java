package com.winemall.gateway.access;

import com.winemall.gateway.access.Identity.Anonymous;
import com.winemall.gateway.access.Identity.CrossSiteRequest;
import com.winemall.gateway.access.Identity.Customer;
import com.winemall.gateway.access.Identity.InvalidToken;
import com.winemall.gateway.access.Identity.KeysUnavailable;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.ProblemWriter;
import com.winemall.tokens.KeyExchange;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/// Authenticates the caller and applies rate limits before routing. Each service verifies the JWT
/// again and handles authorisation.
@Component
class AuthenticationFilter implements GlobalFilter, Ordered {

    private static final Set<String> LOGOUTS =
            Set.of("POST /api/auth/logout", "DELETE /api/session");

    private final ApiKeyTokenExchanger keys;
    private final Authenticator authenticator;
    private final RevocationCache revocations;
    private final RateLimiter limits;
    private final ProblemWriter problems;

    AuthenticationFilter(
            ApiKeyTokenExchanger keys,
            Authenticator authenticator,
            RevocationCache revocations,
            RateLimiter limits,
            ProblemWriter problems) {
        this.keys = keys;
        this.authenticator = authenticator;
        this.revocations = revocations;
        this.limits = limits;
        this.problems = problems;
    }

    @Override
    public int getOrder() {
        return -100;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        var request = exchange.getRequest();
        var bearer = BearerToken.of(request.getHeaders());
        if (bearer == null || !KeyExchange.isKey(bearer) || isLogin(exchange)) {
            return admit(identify(exchange, bearer), exchange, chain);
        }
        if (!keys.isCached(bearer)
                && limits.acquireKeyExchange(Client.of(request, null))
                        instanceof Permit.Denied(var delay)) {
            return problems.tooManyRequests(exchange, delay);
        }
        return admit(keys.identify(bearer), exchange, chain);
    }

    private Mono<Void> admit(
            Mono<Identity> caller, ServerWebExchange exchange, GatewayFilterChain chain) {
        return caller.flatMap(identity ->
                acquire(identity, exchange)
                        .flatMap(permit ->
                                switch (permit) {
                                    case Permit.Granted _ -> decide(identity, exchange, chain);
                                    case Permit.Denied(var delay) ->
                                            problems.tooManyRequests(exchange, delay);
                                }));
    }

    private Mono<Identity> identify(ServerWebExchange exchange, @Nullable String bearer) {
        var request = exchange.getRequest();
        if (isLogin(exchange)) {
            // An expired token must not prevent a login.
            return Mono.just(
                    AccessCookie.changedBy(request) && !AccessCookie.isSameOrigin(request)
                            ? new CrossSiteRequest()
                            : new Anonymous());
        }
        return authenticator.identify(
                bearer,
                AccessCookie.of(request),
                () -> AccessCookie.isSameOrigin(request),
                () -> PublicPaths.include(request));
    }

    /// Rate limits also apply to rejected callers, to slow brute-force attacks. Photo requests
    /// count only against the per-IP limit, because one page of photos would exhaust a customer's
    /// limit.
    private Mono<Permit> acquire(Identity identity, ServerWebExchange exchange) {
        var isPhoto = PublicPaths.isPhoto(exchange.getRequest());
        var customer = identity instanceof Customer user && !isPhoto ? user.id() : null;
        return limits.acquire(isLogin(exchange), Client.of(exchange.getRequest(), customer));
    }

    private Mono<Void> decide(
            Identity identity, ServerWebExchange exchange, GatewayFilterChain chain) {
        if (mayRevokeTokens(identity, exchange)) {
            exchange.getResponse().beforeCommit(revocations::poll);
        }
        return switch (identity) {
            case Customer(var token) -> {
                exchange.getAttributes().put(AccessToken.VERIFIED, token);
                yield chain.filter(withAuthorization(exchange, token.getTokenValue()));
            }
            case Anonymous _ ->
                    PublicPaths.include(exchange.getRequest())
                            ? chain.filter(exchange)
                            : problems.write(
                                    exchange,
                                    GatewayProblem.UNAUTHENTICATED,
                                    Anonymous.REJECTION_DETAIL);
            case InvalidToken _ ->
                    problems.write(
                            exchange,
                            GatewayProblem.UNAUTHENTICATED,
                            InvalidToken.REJECTION_DETAIL);
            case CrossSiteRequest _ ->
                    problems.write(
                            exchange, GatewayProblem.FORBIDDEN, CrossSiteRequest.REJECTION_DETAIL);
            case KeysUnavailable _ -> problems.unavailable(exchange);
        };
    }

    /// Whether the request may revoke access tokens. If so, this gateway reads the revocations
    /// before it responds. The other gateways read them within a second.
    private static boolean mayRevokeTokens(Identity identity, ServerWebExchange exchange) {
        var request = exchange.getRequest();
        if (isLogin(exchange)) {
            return LOGOUTS.contains(request.getMethod() + " " + request.getPath().value());
        }
        return identity instanceof Customer
                && Upstream.of(exchange).service() == UpstreamService.USER_SERVICE
                && !request.getMethod().equals(HttpMethod.GET);
    }

    /// Services expect the token in the `Authorization` header, in place of a cookie or an API key.
    private static ServerWebExchange withAuthorization(ServerWebExchange exchange, String token) {
        return token.equals(BearerToken.of(exchange.getRequest().getHeaders()))
                ? exchange
                : exchange.mutate()
                        .request(it -> it.headers(headers -> headers.setBearerAuth(token)))
                        .build();
    }

    private static boolean isLogin(ServerWebExchange exchange) {
        var profile = Upstream.of(exchange).profile();
        return profile == TimeoutProfile.CREDENTIALS || profile == TimeoutProfile.HASHING;
    }
}
