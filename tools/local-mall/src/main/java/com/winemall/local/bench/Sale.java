package com.winemall.local.bench;

import java.time.Instant;
import java.util.List;

/// A release or a coupon campaign that a crowd waits for.
///
/// @param wine the id of the release's wine; empty for a campaign
/// @param units bottles or coupons
public record Sale(Kind kind, String id, String name, String wine, int units, Instant start) {

    public enum Kind {
        RELEASE,
        COUPONS
    }

    boolean isRelease() {
        return kind == Kind.RELEASE;
    }

    /// The address of the page on which the crowd waits.
    public String page() {
        return isRelease() ? "/events/" + id : "/coupons";
    }

    /// The answer of the API that this page watches.
    String state() {
        return isRelease() ? "/api/events/" + id : "/api/coupon-campaigns?size=100";
    }

    String entries() {
        return isRelease() ? state() + "/entries" : "/api/coupon-campaigns/" + id + "/claims";
    }

    /// The answers that the page needs to show. It asks for those that are not in its document.
    List<String> answers() {
        return isRelease()
                ? List.of(state(), "/api/closure", "/api/products/" + wine, "/api/fulfilment")
                : List.of("/api/closure", "/api/coupons?size=100", state());
    }
}
