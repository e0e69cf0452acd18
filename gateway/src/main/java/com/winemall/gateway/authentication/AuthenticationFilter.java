package com.winemall.gateway.authentication;

import com.winemall.gateway.authentication.Identity.Anonymous;
import com.winemall.gateway.authentication.Identity.CrossSiteRequest;
import com.winemall.gateway.authentication.Identity.Customer;
import com.winemall.gateway.authentication.Identity.InvalidToken;
import com.winemall.gateway.authentication.Identity.KeysUnavailable;
import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.tokens.TokenDecoder;
import java.util.List;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Authenticates the caller and applies rate limits before a request is routed. The services verify
/// the token again and decide what the caller may do.
@Component
class AuthenticationFilter implements GlobalFilter, Ordered {

    private final TokenDecoder tokens;
    private final RateLimiter limits;
    private final ProblemWriter problems;

    AuthenticationFilter(TokenDecoder tokens, RateLimiter limits, ProblemWriter problems) {
        this.tokens = tokens;
        this.limits = limits;
        this.problems = problems;
    }

    @Override
    public int getOrder() {
        return -100;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return identify(exchange)
                .flatMap(identity ->
                        acquire(identity, exchange)
                                .flatMap(permit ->
                                        switch (permit) {
                                            case Permit.Granted _ ->
                                                    decide(identity, exchange, chain);
                                            case Permit.Later(var delay) ->
                                                    problems.tooManyRequests(exchange, delay);
                                            case Permit.AccountClosed _ ->
                                                    decide(former(exchange), exchange, chain);
                                        }));
    }

    /// Browsers also send the cookie of a deleted account, and public pages must not fail then.
    private static Identity former(ServerWebExchange exchange) {
        var request = exchange.getRequest();
        return BearerToken.of(request) == null && PublicPaths.include(request)
                ? new Anonymous()
                : new InvalidToken();
    }

    private Mono<Identity> identify(ServerWebExchange exchange) {
        var request = exchange.getRequest();
        if (isLogin(exchange)) {
            // An expired token must not prevent a login.
            return Mono.just(
                    AccessCookie.changedBy(request) && !AccessCookie.isSameOrigin(request)
                            ? new CrossSiteRequest()
                            : new Anonymous());
        }
        var token = BearerToken.of(request);
        if (token != null) {
            return verify(token);
        }
        var cookie = AccessCookie.of(request);
        return cookie == null ? Mono.just(new Anonymous()) : verifyCookie(exchange, cookie);
    }

    /// Browsers also send the cookie when it has expired, and public pages must not fail then.
    private Mono<Identity> verifyCookie(ServerWebExchange exchange, String cookie) {
        var request = exchange.getRequest();
        var verified =
                AccessCookie.isSameOrigin(request)
                        ? verify(cookie)
                        : Mono.<Identity>just(new CrossSiteRequest());
        return verified.map(identity ->
                identity instanceof Customer || !PublicPaths.include(request)
                        ? identity
                        : new Anonymous());
    }

    private Mono<Identity> verify(String token) {
        var cached = tokens.cached(token);
        if (cached != null) {
            return Mono.just(customer(cached));
        }
        return Mono.fromCallable(() -> customer(tokens.decode(token)))
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorResume(
                        JwtException.class,
                        failure ->
                                Mono.just(
                                        failure instanceof BadJwtException
                                                ? new InvalidToken()
                                                : new KeysUnavailable()));
    }

    private static Identity customer(Jwt token) {
        return token.getSubject() == null ? new InvalidToken() : new Customer(token.getSubject());
    }

    /// Rejected callers are limited, too: they may be guessing tokens. The photos of a page would
    /// use up a customer's limit, and count for the address only.
    private Mono<Permit> acquire(Identity identity, ServerWebExchange exchange) {
        if (exchange.getAttribute(RateLimiter.GRANTED) != null) {
            return Mono.just(new Permit.Granted());
        }
        var isPhoto = PublicPaths.isPhoto(exchange.getRequest());
        var customer = identity instanceof Customer(var id) && !isPhoto ? id : null;
        return limits.acquire(
                        isLogin(exchange),
                        List.of(RateLimiter.Client.of(exchange.getRequest(), customer)))
                .map(List::getFirst);
    }

    private Mono<Void> decide(
            Identity identity, ServerWebExchange exchange, GatewayFilterChain chain) {
        return switch (identity) {
            case Customer(var id) -> {
                if (deletesAccount(exchange)) {
                    exchange.getResponse().beforeCommit(() -> closeIfDeleted(exchange, id));
                }
                yield chain.filter(withAuthorization(exchange));
            }
            case Anonymous _ ->
                    PublicPaths.include(exchange.getRequest())
                            ? chain.filter(exchange)
                            : problems.write(
                                    exchange, GatewayProblem.UNAUTHENTICATED, "Log in first");
            case InvalidToken _ ->
                    problems.write(
                            exchange,
                            GatewayProblem.UNAUTHENTICATED,
                            "The access token is invalid or expired");
            case CrossSiteRequest _ ->
                    problems.write(
                            exchange,
                            GatewayProblem.FORBIDDEN,
                            "Cookies are accepted only with requests from the shop's own pages");
            case KeysUnavailable _ -> problems.unavailable(exchange);
        };
    }

    private static boolean deletesAccount(ServerWebExchange exchange) {
        var request = exchange.getRequest();
        return request.getMethod().equals(HttpMethod.DELETE)
                && request.getURI().getRawPath().equals("/api/users/me");
    }

    private Mono<Void> closeIfDeleted(ServerWebExchange exchange, String customer) {
        var status = exchange.getResponse().getStatusCode();
        return status != null && status.is2xxSuccessful()
                ? limits.closeAccount(customer)
                : Mono.empty();
    }

    /// Services expect the token in the `Authorization` header.
    private static ServerWebExchange withAuthorization(ServerWebExchange exchange) {
        var request = exchange.getRequest();
        var cookie = BearerToken.of(request) == null ? AccessCookie.of(request) : null;
        return cookie == null
                ? exchange
                : exchange.mutate()
                        .request(it -> it.headers(headers -> headers.setBearerAuth(cookie)))
                        .build();
    }

    private static boolean isLogin(ServerWebExchange exchange) {
        return Upstream.of(exchange).profile() == TimeoutProfile.CREDENTIALS;
    }
}
