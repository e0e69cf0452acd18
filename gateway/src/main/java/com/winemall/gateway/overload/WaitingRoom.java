package com.winemall.gateway.overload;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.access.AccessCookie;
import com.winemall.gateway.access.Authenticator;
import com.winemall.gateway.client.Client;
import com.winemall.gateway.overload.TicketSigner.Claims;
import com.winemall.gateway.ratelimit.RateLimiter;
import com.winemall.gateway.server.NettyExchange;
import com.winemall.settings.installation.ServiceKeys;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// The virtual waiting room: admission control for new visitors (ADR 107). A waiting visitor has a
/// [Ticket] in a cookie, which becomes a pass on admission. A pass or a valid access token skips
/// the queue.
@Component
public class WaitingRoom {

    /// Each refresh renews the ticket, so this is how long a visitor may stay away.
    private static final Duration TICKET_LIFETIME = Duration.ofMinutes(5);

    private static final Duration PASS_LIFETIME = Duration.ofMinutes(15);

    /// Documents for one pass or one user. Navigation within the storefront loads none.
    private static final int SKIPS_PER_WINDOW = 20;

    private static final int FLOOD_REFRESH_SECONDS = 5;

    /// The skips by admitted [Ticket] or user id. The window is as long as a ticket's lifetime, so
    /// that a replayed ticket counts as its pass, and does not return to the head of the queue.
    private final Cache<Object, AtomicInteger> skips =
            Caffeine.newBuilder()
                    .maximumSize(100_000)
                    .expireAfterWrite(TICKET_LIFETIME)
                    .executor(Runnable::run)
                    .build();

    private final AdmissionQueue queue;
    private final AdmissionJob job;
    private final PageLoadTracker pageLoads;
    private final Authenticator authenticator;
    private final RateLimiter limits;
    private final TicketSigner signer;
    private final Clock clock;
    private final Timer waits;

    WaitingRoom(
            AdmissionQueue queue,
            AdmissionJob job,
            Authenticator authenticator,
            RateLimiter limits,
            ServiceKeys keys,
            Clock clock,
            PageLoadTracker pageLoads,
            MeterRegistry meters) {
        this.pageLoads = pageLoads;
        this.queue = queue;
        this.job = job;
        this.limits = limits;
        this.authenticator = authenticator;
        this.signer = new TicketSigner(keys.all());
        this.clock = clock;
        this.waits =
                Timer.builder("winemall.waiting.room.wait")
                        .description("Time from arrival to admission, while the room is in use")
                        .register(meters);
        Gauge.builder("winemall.waiting.room.visitors", queue::size)
                .description("Visitors in the virtual waiting room")
                .register(meters);
    }

    /// Decides whether the request gets its document, and sets the cookie. The decision can take
    /// about 25 seconds.
    public Mono<Admission> enter(NettyExchange exchange) {
        // A flood from one address takes no tokens, so it cannot put the room into use.
        if (!job.isRoomInUse() && (isFlooding(exchange) || queue.tryAdmit())) {
            pageLoads.start(clientOf(exchange));
            return Mono.just(new Admission.Unrestricted());
        }
        var claims = claimsOf(exchange);
        boolean hasPass =
                claims != null && (claims.isPass() || skips.getIfPresent(claims.ticket()) != null);
        if (claims != null && hasPass && trySkip(claims.ticket())) {
            return Mono.just(new Admission.Skipped());
        }
        var ticket = claims == null || hasPass ? null : claims.ticket();
        return userOf(exchange)
                .flatMap(user ->
                        user.map(Jwt::getSubject).filter(this::trySkip).isPresent()
                                ? Mono.just(new Admission.Skipped())
                                : join(exchange, ticket));
    }

    /// Reports that an admitted visitor's page opens no WebSocket.
    public void expectOnlyRefresh(NettyExchange exchange) {
        pageLoads.endWithRefresh(clientOf(exchange));
    }

    /// Whether the request comes from a browser with a pass or a valid access token.
    Mono<Boolean> hasAdmitted(NettyExchange exchange) {
        var claims = claimsOf(exchange);
        return claims != null && claims.isPass()
                ? Mono.just(true)
                : userOf(exchange).map(Optional::isPresent);
    }

    private Mono<Admission> join(NettyExchange exchange, @Nullable Ticket presented) {
        if (presented == null && isFlooding(exchange)) {
            return Mono.just(new Admission.Full(FLOOD_REFRESH_SECONDS));
        }
        var ticket =
                presented == null
                        ? new Ticket(
                                nowMicros(), ThreadLocalRandom.current().nextInt(), queue.size())
                        : presented;
        return Mono.fromFuture(queue.join(ticket, clientOf(exchange), presented == null))
                .doOnNext(admission -> {
                    switch (admission) {
                        case Admission.Admitted _ -> {
                            pageLoads.start(clientOf(exchange));
                            skips.asMap().putIfAbsent(ticket, new AtomicInteger());
                            waits.record(
                                    nowMicros() - ticket.arrivedAtMicros(), TimeUnit.MICROSECONDS);
                            setCookie(exchange, ticket, true);
                        }
                        case Admission.Waiting _ -> setCookie(exchange, ticket, false);
                        case Admission.Full _, Admission.Unrestricted _, Admission.Skipped _ -> {}
                    }
                });
    }

    private boolean isFlooding(NettyExchange exchange) {
        return limits.acquireVisit(clientOf(exchange)) instanceof RateLimiter.Permit.Denied;
    }

    private boolean trySkip(Object holder) {
        return skips.get(holder, _ -> new AtomicInteger()).incrementAndGet() <= SKIPS_PER_WINDOW;
    }

    private Mono<Optional<Jwt>> userOf(NettyExchange exchange) {
        return authenticator.userOf(AccessCookie.of(exchange));
    }

    private @Nullable Claims claimsOf(NettyExchange exchange) {
        return signer.verify(
                exchange.cookie(cookieName(exchange)), clientOf(exchange), clock.instant());
    }

    /// `Lax` keeps the place if the visitor follows the link in an email again.
    private void setCookie(NettyExchange exchange, Ticket ticket, boolean isPass) {
        var lifetime = isPass ? PASS_LIFETIME : TICKET_LIFETIME;
        var claims = new Claims(ticket, isPass, clock.instant().plus(lifetime));
        var cookie = cookieName(exchange) + "=" + signer.sign(claims, clientOf(exchange));
        var attributes = "; Path=/; HttpOnly; SameSite=Lax; Max-Age=" + lifetime.toSeconds();
        exchange.responseHeaders()
                .add(
                        HttpHeaders.SET_COOKIE,
                        cookie + attributes + (exchange.isHttps() ? "; Secure" : ""));
    }

    private long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
    }

    private static String cookieName(NettyExchange exchange) {
        return exchange.isHttps() ? "__Host-waiting-room" : "waiting-room";
    }

    private static Client clientOf(NettyExchange exchange) {
        return new Client(null, exchange.address());
    }
}
