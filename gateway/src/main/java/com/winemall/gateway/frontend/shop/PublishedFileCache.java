package com.winemall.gateway.frontend.shop;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.contracts.LocalizedText;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import java.time.Duration;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// A read-through cache of the shop's images and earlier legal texts, which are immutable and come
/// from order-service.
///
/// Results fail with a [ResponseStatusException]: 404 for an unknown file, and 503 while
/// order-service is unavailable.
@Component
class PublishedFileCache {

    private static final Upstream OWNER =
            new Upstream(UpstreamService.ORDER_SERVICE, TimeoutProfile.ORDINARY);
    private static final int FILES_MAX = 32;
    private static final Duration FAILURE_TTL = Duration.ofSeconds(1);

    /// A bulkhead, because these requests have no rate limit.
    private static final int FETCHES_MAX = 16;

    private static final int FETCHES_PER_ADDRESS_MAX = 4;

    private final Cache<String, Object> files =
            Caffeine.newBuilder().maximumSize(FILES_MAX).build();

    /// Coalesces concurrent requests for the same file.
    private final Cache<String, Mono<?>> recentFetches =
            Caffeine.newBuilder().maximumSize(1_000).expireAfterWrite(FAILURE_TTL).build();

    private final Quota running;
    private final ServiceClient serviceClient;

    PublishedFileCache(ServiceClient serviceClient, QuotaFactory quotas) {
        this.running = quotas.create("file-reads", FETCHES_MAX, FETCHES_PER_ADDRESS_MAX);
        this.serviceClient = serviceClient;
    }

    Mono<Picture> picture(String name) {
        return name.matches("[0-9a-f]{32}\\.(png|jpg)")
                ? get("/shop-pictures/" + name, Picture.class)
                : Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    /// @param section the settings section, `TERMS` or `PRIVACY`
    /// @param version a version listed in the settings
    Mono<LocalizedText> text(String section, String version) {
        return get("/shop-texts/" + section + "/" + version, LocalizedText.class);
    }

    private <T> Mono<T> get(String path, Class<T> type) {
        var cached = files.getIfPresent(path);
        return cached != null
                ? Mono.just(type.cast(cached))
                : Mono.deferContextual(context ->
                        recentFetches
                                .get(path, _ -> read(path, type, running.takeIn(context)).cache())
                                .cast(type));
    }

    private <T> Mono<T> read(String path, Class<T> type, Quota.Lease lease) {
        return serviceClient
                .get(OWNER, path, Map.of())
                .doOnTerminate(lease::close)
                .onErrorMap(cause ->
                        new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, null, cause))
                .map(response -> {
                    if (!response.isOk()) {
                        throw new ResponseStatusException(
                                response.status() == HttpStatus.NOT_FOUND.value()
                                        ? HttpStatus.NOT_FOUND
                                        : HttpStatus.SERVICE_UNAVAILABLE);
                    }
                    var file = JsonMapper.shared().readValue(response.body(), type);
                    files.put(path, file);
                    return file;
                });
    }

    /// @param type the media type, `image/jpeg` or `image/png`
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picture(String type, byte[] content) {}
}
