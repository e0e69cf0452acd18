package com.winemall.gateway.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.routing.LoginAvailability;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.tokens.Revocation;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// The JWT denylist, polled from user-service every second. Known revocations stay in force while
/// user-service is down. Thread-safe.
@Component
public class RevocationCache implements LoginAvailability {

    private static final Logger log = LoggerFactory.getLogger(RevocationCache.class);

    private static final Upstream USER_SERVICE =
            new Upstream(UpstreamService.USER_SERVICE, TimeoutProfile.LIVE);
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

    /// Polls overlap, because a revocation commits after its timestamp is taken.
    private static final Duration OVERLAP = Duration.ofSeconds(10);

    /// A periodic full reload catches commits that took longer than the overlap.
    private static final Duration FULL_RELOAD_INTERVAL = Duration.ofMinutes(1);

    /// A revocation is retained for longer than any access token is valid.
    private static final Duration RETENTION = Duration.ofHours(1);

    private final ServiceClient serviceClient;
    private final JsonMapper json;

    /// Each list is merged into this cache instead of replacing it, so an older list that arrives
    /// late cannot undo a revocation.
    private final Cache<String, Revocation> revocations =
            Caffeine.newBuilder().expireAfterWrite(RETENTION).build();

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private Disposable reading = Disposables.disposed();

    /// When the last successful polls began. A full reload is due at startup.
    private volatile long readAtNanos = System.nanoTime() - FULL_RELOAD_INTERVAL.toNanos();

    private volatile long fullReloadAtNanos = readAtNanos;

    RevocationCache(ServiceClient serviceClient, JsonMapper json) {
        this.serviceClient = serviceClient;
        this.json = json;
    }

    /// Whether the token is revoked.
    ///
    /// @param token a verified JWT
    public boolean isRevoked(Jwt token) {
        var revocation =
                token.getClaims().get(JwtClaimNames.SUB) instanceof String id
                        ? revocations.getIfPresent(id)
                        : null;
        return revocation != null && revocation.includes(token.getClaims());
    }

    /// The polls begin once the gateway takes requests, and need user-service and its database.
    @Override
    public boolean isAvailable() {
        return System.nanoTime() - readAtNanos < OVERLAP.toNanos();
    }

    /// Returns the ids of the users who have revoked tokens.
    public Set<String> users() {
        return Collections.unmodifiableSet(revocations.asMap().keySet());
    }

    /// Polls immediately. A failure is logged, and the next poll catches up.
    Mono<Void> poll() {
        long now = System.nanoTime();
        boolean isFullReload = now - fullReloadAtNanos >= FULL_RELOAD_INTERVAL.toNanos();
        var query =
                isFullReload ? "" : "?seconds=" + OVERLAP.plusNanos(now - readAtNanos).toSeconds();
        return serviceClient
                .get(USER_SERVICE, "/revocations" + query, Map.of())
                .doOnNext(response -> {
                    merge(response);
                    readAtNanos = now;
                    if (isFullReload) {
                        fullReloadAtNanos = now;
                    }
                })
                .doOnError(failure -> {
                    if (!isFailing.getAndSet(true)) {
                        log.atWarn()
                                .addKeyValue("reason", failure.toString())
                                .log("failed to poll token revocations; retrying");
                    }
                })
                .onErrorComplete()
                .then();
    }

    private void merge(ServiceClient.Response response) {
        if (!response.isOk()) {
            throw new IllegalStateException("user-service returned status " + response.status());
        }
        for (var revocation : json.readValue(response.body(), Revocation[].class)) {
            revocations.asMap().merge(revocation.customerId(), revocation, Revocation::and);
        }
        isFailing.set(false);
    }

    @EventListener(ApplicationStartedEvent.class)
    void start() {
        reading = Mono.defer(this::poll).then(Mono.delay(READ_INTERVAL)).repeat().subscribe();
    }

    @PreDestroy
    void stop() {
        reading.dispose();
    }
}
