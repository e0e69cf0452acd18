package com.winemall.gateway.entries;

import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import java.util.Optional;

/// What a crowd can enter. Each kind has a queue of its own, so one service does not hold up the
/// other.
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

    /// What stands in place of the id, if this is the path of an entry of this kind.
    Optional<String> poolIn(String path) {
        int end = path.length() - suffix.length();
        return end > prefix.length() && path.startsWith(prefix) && path.endsWith(suffix)
                ? Optional.of(path.substring(prefix.length(), end))
                : Optional.empty();
    }
}
