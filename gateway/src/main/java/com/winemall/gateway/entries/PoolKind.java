package com.winemall.gateway.entries;

import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import java.util.Optional;

/// The kinds of pool that customers can enter. Each kind has its own queue in the gateway, so that
/// a slow service does not hold up the entries for the other one.
enum PoolKind {
    SALE_EVENT(UpstreamService.ORDER_SERVICE, "events", "entries"),
    COUPON_CAMPAIGN(UpstreamService.COUPON_SERVICE, "coupon-campaigns", "claims");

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

    /// The path at which the service takes batches.
    String batches() {
        return "/batches" + suffix;
    }

    /// Returns the part of the path where the pool's id belongs, without validating it. Returns
    /// empty if the path is not that of an entry of this kind.
    Optional<String> poolIn(String path) {
        int end = path.length() - suffix.length();
        return end > prefix.length() && path.startsWith(prefix) && path.endsWith(suffix)
                ? Optional.of(path.substring(prefix.length(), end))
                : Optional.empty();
    }
}
