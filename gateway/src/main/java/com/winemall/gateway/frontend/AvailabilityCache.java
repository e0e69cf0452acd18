package com.winemall.gateway.frontend;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.cache.MicroCache;
import java.time.Duration;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Caches for the [WaitingPage] whether the release that a visitor waits for is sold out. It calls
/// no service, because the open pages of that release keep its state in the [MicroCache]. A release
/// with tiers counts as open, because a later tier may have bottles.
@Component
class AvailabilityCache {

    private static final int RELEASES_MAX = 1_000;
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    enum Availability {
        /// Bottles are left, or the state is unknown.
        OPEN,
        SOLD_OUT,
        /// Sold out, but customers can join the waitlist.
        WAITLIST
    }

    private final Cache<String, Availability> cache =
            Caffeine.newBuilder()
                    .maximumSize(RELEASES_MAX)
                    .expireAfterWrite(REFRESH_INTERVAL)
                    .executor(Runnable::run)
                    .build();
    private final MicroCache microCache;

    AvailabilityCache(MicroCache microCache) {
        this.microCache = microCache;
    }

    Availability of(PageAddress address) {
        return address.page().equals("/sales/{id}")
                ? cache.get(address.id(), this::read)
                : Availability.OPEN;
    }

    private Availability read(String releaseId) {
        return microCache
                .peek("/api/sales/" + releaseId)
                .map(it -> JsonMapper.shared().readTree(it.body()))
                .filter(it ->
                        it.path("status").asString("").equals("SOLD_OUT")
                                && it.path("tiers").isEmpty())
                .map(it ->
                        it.path("hasWaitlist").asBoolean(false)
                                ? Availability.WAITLIST
                                : Availability.SOLD_OUT)
                .orElse(Availability.OPEN);
    }
}
