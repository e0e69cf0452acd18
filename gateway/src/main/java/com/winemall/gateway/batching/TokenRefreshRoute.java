package com.winemall.gateway.batching;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.gateway.access.AccessCookie;
import com.winemall.gateway.access.Identity;
import com.winemall.gateway.batching.TokenRefreshQueue.Reply;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.overload.LoadMonitor;
import com.winemall.gateway.overload.PageLoadTracker;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.ratelimit.RateLimiter.Permit;
import com.winemall.gateway.server.DirectRoute;
import com.winemall.gateway.server.GatewayProblem;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.gateway.server.ProblemWriter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Handles browsers' token refreshes, which nearly every visitor to a release sends on arrival.
@Component
class TokenRefreshRoute implements DirectRoute {

    private static final String PATH = "/api/session/refresh";
    private static final int WAITING_MAX = 20_000;
    private static final int WAITING_PER_ADDRESS = 1_000;

    /// Only a cookie of this form gets into a batch, so that it cannot spoil the other refreshes.
    private static final Pattern TOKEN = Pattern.compile("[\\w-]{1,64}");

    /// Any other idempotency key is ignored, because a short one could be guessed.
    private static final Pattern KEY = Pattern.compile("[\\w-]{16,64}");

    private final ProblemWriter problems;
    private final TokenRefreshQueue queue;
    private final RateLimiter limits;
    private final Quota places;
    private final LoadMonitor load;
    private final PageLoadTracker pageLoads;

    TokenRefreshRoute(
            ProblemWriter problems,
            TokenRefreshQueue queue,
            RateLimiter limits,
            QuotaFactory quotas,
            LoadMonitor load,
            PageLoadTracker pageLoads) {
        this.pageLoads = pageLoads;
        this.load = load;
        this.problems = problems;
        this.queue = queue;
        this.limits = limits;
        this.places = quotas.create("token-refreshes", WAITING_MAX, WAITING_PER_ADDRESS);
    }

    @Override
    public String name() {
        return PATH;
    }

    @Override
    public boolean matches(HttpMethod method, String rawPath) {
        return method.equals(HttpMethod.POST) && rawPath.equals(PATH);
    }

    /// The ordinary rate limit applies and not that of passwords, because a refresh token cannot be
    /// guessed, and many customers share the address of their mobile carrier.
    @Override
    public Mono<Void> handle(NettyExchange exchange) {
        var client = new Client(null, exchange.address());
        if (limits.acquireRefresh(client) instanceof Permit.Denied(var delay)) {
            return exchange.tooManyRequests(delay);
        }
        if (!AccessCookie.isSameOrigin(exchange)) {
            return exchange.reject(
                    GatewayProblem.FORBIDDEN, Identity.CrossSiteRequest.REJECTION_DETAIL);
        }
        var token = exchange.cookie(exchange.isHttps() ? "__Secure-refresh" : "refresh");
        if (token == null || !TOKEN.matcher(token).matches()) {
            // user-service rejects the routed request, and clears the cookies.
            return exchange.fallThrough();
        }
        long start = System.nanoTime();
        return Mono.fromFuture(
                        queue.add(
                                token, keyOf(exchange), exchange.isHttps(), places.take(client, 1)))
                .flatMap(reply ->
                        reply.map(it -> send(it, exchange, start))
                                .orElseGet(exchange::unavailable));
    }

    private static @Nullable String keyOf(NettyExchange exchange) {
        var key = exchange.headers().getFirst("Idempotency-Key");
        return key != null && KEY.matcher(key).matches() ? key : null;
    }

    private Mono<Void> send(Reply reply, NettyExchange exchange, long startNanos) {
        pageLoads.refreshed(new Client(null, exchange.address()));
        if (HttpStatusCode.valueOf(reply.status()).is2xxSuccessful()) {
            load.recordRefresh(startNanos);
        }
        if (reply.status() == GatewayProblem.UNAUTHENTICATED.status()) {
            problems.rejectedInBatch(PATH, exchange.address());
        }
        var headers = exchange.responseHeaders();
        headers.setCacheControl("no-store");
        reply.cookies().forEach(cookie -> headers.add(HttpHeaders.SET_COOKIE, cookie));
        if (!reply.body().isEmpty()) {
            headers.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        }
        return exchange.send(reply.status(), reply.body().getBytes(UTF_8));
    }
}
