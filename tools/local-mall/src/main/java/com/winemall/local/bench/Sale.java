package com.winemall.local.bench;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A release or a coupon campaign that buyers wait for.
///
/// @param wines the ids of the release's wines; empty for a campaign
/// @param units bottles of each wine, or coupons
public record Sale(
        Kind kind, String id, String name, List<String> wines, int units, Instant start) {

    public enum Kind {
        RELEASE,
        COUPONS
    }

    boolean isRelease() {
        return kind == Kind.RELEASE;
    }

    boolean hasSeveralWines() {
        return wines.size() > 1;
    }

    /// The address of the page on which buyers wait.
    public String page() {
        return isRelease() ? "/sales/" + id : "/coupons";
    }

    /// The API resource that this page subscribes to.
    String state() {
        return isRelease() ? "/api/sales/" + id : "/api/coupon-campaigns?size=100";
    }

    String entries() {
        return isRelease() ? state() + "/entries" : "/api/coupon-campaigns/" + id + "/claims";
    }

    /// The API resources that the page needs. It fetches those that are not in its document.
    List<String> resources() {
        return isRelease()
                ? Stream.concat(
                                Stream.of(
                                        state(),
                                        state() + "/story",
                                        "/api/holiday",
                                        "/api/fulfilment"),
                                wines.stream().map(it -> "/api/products/" + it))
                        .toList()
                : List.of("/api/holiday", "/api/coupons?size=100", state());
    }
}
