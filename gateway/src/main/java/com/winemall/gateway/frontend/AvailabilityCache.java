package com.winemall.gateway.frontend;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.cache.MicroCache;
import java.time.Duration;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Caches for the waiting room whether the release that a visitor waits for is sold out. It calls
/// no service, because the open pages of that release keep its state in the [MicroCache]. A release
/// with tiers counts as open, because a later tier may have bottles.
@Component
class AvailabilityCache {

    private static final int RELEASES_MAX = 1_000;
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    /// The largest limit for each customer that the [WaitlistPage] can offer as a row of buttons.
    private static final int QUANTITY_MAX = 12;

    sealed interface Availability {
        /// Bottles are left, or the state is unknown.
        record Open() implements Availability {}

        record SoldOut() implements Availability {}

        /// Sold out, but customers can join the waitlist.
        ///
        /// @param quantityMax a customer may wait for any quantity from 1 to this; 0 if the choice
        ///   needs the storefront
        record Waitlist(String releaseId, int quantityMax) implements Availability {}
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
                : new Availability.Open();
    }

    private Availability read(String releaseId) {
        return microCache
                .peek("/api/sales/" + releaseId)
                .map(it -> JsonMapper.shared().readTree(it.body()))
                .filter(it ->
                        it.path("status").asString("").equals("SOLD_OUT")
                                && it.path("tiers").isEmpty())
                .map(it -> soldOut(releaseId, it))
                .orElseGet(Availability.Open::new);
    }

    private static Availability soldOut(String releaseId, JsonNode release) {
        if (!release.path("hasWaitlist").asBoolean(false)) {
            return new Availability.SoldOut();
        }
        int limit = release.path("perCustomer").asInt(0);
        boolean isSimple =
                release.path("items").size() <= 1
                        && release.path("minimumBottles").asInt(1) <= 1
                        && limit <= QUANTITY_MAX;
        return new Availability.Waitlist(releaseId, isSimple ? limit : 0);
    }
}
