package com.winemall.gateway.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.winemall.gateway.client.Quota;
import com.winemall.gateway.client.QuotaFactory;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.http.MicroCacheRequest;
import com.winemall.settings.law.AdultsOnly;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/// A micro-cache with a one-second TTL and request coalescing: callers share one fetch of each
/// [CachedResource]. The gateway sends its own headers upstream, which prevents cache poisoning.
/// Thread-safe.
@Component
public class MicroCache {

    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(1);
    private static final int PATHS_MAX = 1_000;

    /// A bulkhead for cache misses, because document requests have no rate limit. Fetches for
    /// watches are exempt, and keep a release's responses fresh.
    private static final int FETCHES_MAX = 48;

    private static final int FETCHES_PER_ADDRESS_MAX = 8;

    /// The maximum age of a stale response from [#getRecent].
    private static final Duration RECENT = Duration.ofSeconds(15);

    private final Cache<String, Mono<ServiceClient.Response>> responses =
            Caffeine.newBuilder().maximumSize(PATHS_MAX).expireAfterWrite(TIME_TO_LIVE).build();
    private final Cache<String, ServiceClient.Response> recent =
            Caffeine.newBuilder().maximumSize(PATHS_MAX).expireAfterWrite(RECENT).build();
    private final Quota running;
    private final ServiceClient serviceClient;
    private final CurrentSettings settings;

    MicroCache(ServiceClient serviceClient, CurrentSettings settings, QuotaFactory quotas) {
        this.running = quotas.create("micro-cache", FETCHES_MAX, FETCHES_PER_ADDRESS_MAX);
        this.serviceClient = serviceClient;
        this.settings = settings;
    }

    /// Whether this path is cacheable and the caller may read it.
    ///
    /// @param reader a verified token; null for a visitor who is not logged in
    public boolean has(String path, @Nullable Jwt reader) {
        return CachedResource.at(path)
                .filter(resource -> mayRead(resource, AccessLevel.of(reader)))
                .isPresent();
    }

    /// Returns the levels for which [#has] is true now. The merchant can change them at any time.
    public Set<AccessLevel> readersOf(String path) {
        var readers = EnumSet.allOf(AccessLevel.class);
        var resource = CachedResource.at(path);
        readers.removeIf(reader -> resource.filter(it -> mayRead(it, reader)).isEmpty());
        return readers;
    }

    /// Returns a response at most one second old, or completes empty unless [#has] is true. Fails
    /// if the service does not respond, or with [QuotaExceededException] if the bulkhead is full.
    public Mono<ServiceClient.Response> get(String path, @Nullable Jwt reader) {
        return CachedResource.at(path)
                .filter(resource -> mayRead(resource, AccessLevel.of(reader)))
                .map(resource ->
                        Mono.deferContextual(context -> cached(resource, path, reader, context)))
                .orElseGet(Mono::empty);
    }

    /// Like [#get], with stale-while-revalidate. Documents use it so that page loads during a spike
    /// do not wait for a service. The current state is pushed once the page connects.
    public Mono<ServiceClient.Response> getRecent(String path, @Nullable Jwt reader) {
        var fresh = get(path, reader);
        var last = has(path, reader) ? recent.getIfPresent(path) : null;
        if (last == null) {
            return fresh;
        }
        // If revalidation keeps failing, the stale response expires and the next caller gets the
        // error.
        return Mono.deferContextual(context -> {
            fresh.onErrorComplete().contextWrite(context).subscribe();
            return Mono.just(last);
        });
    }

    /// Returns the recent response that an anonymous visitor may read, without calling a service.
    public Optional<ServiceClient.Response> peek(String path) {
        return Optional.ofNullable(has(path, null) ? recent.getIfPresent(path) : null);
    }

    private boolean needsLogin(CachedResource resource) {
        return switch (resource.audience) {
            case ALL -> false;
            case USERS -> true;
            case CATALOGUE -> settings.get().age().adultCheck() == AdultsOnly.ACCESS;
        };
    }

    /// The catalogue of a shop that is not open is never cached: staff read it from the services.
    private boolean mayRead(CachedResource resource, AccessLevel reader) {
        if (resource.audience == CachedResource.Audience.CATALOGUE
                && !settings.get().opening().open()) {
            return false;
        }
        if (!needsLogin(resource)) {
            return true;
        }
        return switch (reader) {
            case VISITOR -> false;
            case USER -> resource.audience == CachedResource.Audience.USERS;
            case ADULT -> true;
        };
    }

    /// A resource that requires authentication is fetched with the token of the first caller in
    /// this second.
    private Mono<ServiceClient.Response> read(
            CachedResource resource, String path, @Nullable Jwt reader) {
        Map<String, String> headers =
                reader != null && needsLogin(resource)
                        ? Map.of(
                                HttpHeaders.AUTHORIZATION,
                                "Bearer " + reader.getTokenValue(),
                                MicroCacheRequest.HEADER,
                                "true")
                        : Map.of();
        return serviceClient
                .get(new Upstream(resource.service, TimeoutProfile.LIVE), path, headers)
                .doOnNext(response -> {
                    if (response.isOk()) {
                        recent.put(path, response);
                    } else if (response.status() == HttpStatus.NOT_FOUND.value()) {
                        recent.invalidate(path);
                    }
                });
    }

    /// A rejection is thrown instead of being cached, so it reaches no other reader of this path.
    private Mono<ServiceClient.Response> cached(
            CachedResource resource, String path, @Nullable Jwt reader, ContextView context) {
        return responses.get(
                path,
                _ -> {
                    var call = read(resource, path, reader);
                    var lease = running.takeIn(context);
                    return call.doOnTerminate(lease::close).cache();
                });
    }
}
