package com.winemall.gateway.cache;

import com.winemall.gateway.routing.UpstreamService;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cacheable resource, whose response is the same for every caller.
enum CachedResource {
    RELEASES(
            UpstreamService.ORDER_SERVICE,
            Audience.CATALOGUE,
            "/api/sales(\\?(current=true&)?size=100)?"),
    RELEASE(
            UpstreamService.ORDER_SERVICE,
            Audience.CATALOGUE,
            "/api/sales/[\\w-]{1,36}(/statistics|/story)?"),
    WINE(UpstreamService.PRODUCT_SERVICE, Audience.CATALOGUE, "/api/products/[\\w-]{1,36}"),
    CAMPAIGNS(
            UpstreamService.COUPON_SERVICE, Audience.CATALOGUE, "/api/coupon-campaigns\\?size=100"),
    SHOP(UpstreamService.ORDER_SERVICE, Audience.ALL, "/api/(holiday|fulfilment)"),
    LOGIN_PROVIDERS(UpstreamService.USER_SERVICE, Audience.ALL, "/api/login-providers"),
    STORES(UpstreamService.ORDER_SERVICE, Audience.USERS, "/api/stores");

    /// Who may read a resource. The services' own rules are the same.
    enum Audience {
        ALL,
        USERS,
        /// All visitors of an open shop, or only adults and staff if the age check is `ACCESS`.
        CATALOGUE
    }

    final UpstreamService service;
    final Audience audience;
    private final Pattern paths;

    CachedResource(UpstreamService service, Audience audience, String paths) {
        this.service = service;
        this.audience = audience;
        this.paths = Pattern.compile(paths);
    }

    /// @param path the raw request path, including the query string
    static Optional<CachedResource> at(String path) {
        return Stream.of(values()).filter(it -> it.paths.matcher(path).matches()).findFirst();
    }
}
