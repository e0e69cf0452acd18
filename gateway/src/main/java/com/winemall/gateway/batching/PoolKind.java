package com.winemall.gateway.batching;

import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The kinds of pool that customers can enter. Each has its own queue (a bulkhead), so a slow
/// service does not delay the other's entries.
enum PoolKind {
    SALE(UpstreamService.ORDER_SERVICE, "sales", "entries"),
    COUPON_CAMPAIGN(UpstreamService.COUPON_SERVICE, "coupon-campaigns", "claims");

    private static final Pattern SEGMENT = Pattern.compile("[\\w-]{1,36}");

    private final UpstreamService service;
    private final String prefix;
    private final String suffix;

    PoolKind(UpstreamService service, String pools, String entries) {
        this.service = service;
        this.prefix = "/api/" + pools + "/";
        this.suffix = "/" + entries;
    }

    Upstream upstream() {
        return new Upstream(service, TimeoutProfile.ENTRY);
    }

    /// The path of a single entry.
    ///
    /// @param pool an id, or a placeholder for it
    String path(Object pool) {
        return prefix + pool + suffix;
    }

    /// The path of the service's batch endpoint.
    String batches() {
        return "/batches" + suffix;
    }

    /// What the entries of this kind are called in paths and metrics.
    String label() {
        return suffix.substring(1);
    }

    /// Returns empty if the path is not that of an entry or a claim.
    static Optional<PoolKind> of(String path) {
        return Stream.of(values()).filter(kind -> kind.isIn(path)).findFirst();
    }

    private boolean isIn(String path) {
        return path.length() > prefix.length() + suffix.length()
                && path.startsWith(prefix)
                && path.endsWith(suffix)
                && isPoolId(poolIn(path));
    }

    /// Returns the part of a path of this kind where the pool's id belongs.
    String poolIn(String path) {
        return path.substring(prefix.length(), path.length() - suffix.length());
    }

    /// Whether the text is safe in a path without escaping. The service validates the rest.
    static boolean isPoolId(String text) {
        return SEGMENT.matcher(text).matches();
    }
}
