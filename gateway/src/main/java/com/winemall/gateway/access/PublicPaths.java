package com.winemall.gateway.access;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// The allowlist of endpoints that need no access token.
public final class PublicPaths {

    private static final List<PathPattern> PHOTOS = patterns("/api/products/*/photo/*");

    private static final List<PathPattern> GET =
            patterns(
                    "/api/products",
                    "/api/products/*",
                    "/api/products/*/discounts",
                    "/api/mixed-cases",
                    "/api/mixed-cases/*",
                    "/api/sales",
                    "/api/sales/*",
                    "/api/sales/*/statistics",
                    "/api/sales/*/story",
                    "/api/sales/*/lots",
                    "/api/sales/*/admissions",
                    "/api/sales/*/outcomes",
                    "/api/coupon-campaigns",
                    "/api/coupon-campaigns/*",
                    "/api/coupon-campaigns/*/statistics",
                    "/api/checkout",
                    "/api/addresses/rules",
                    "/api/fulfilment",
                    "/api/holiday",
                    "/api/login-providers",
                    "/api/uptime",
                    "/.well-known/**",
                    "/docs/**");

    private static final List<PathPattern> POST =
            patterns(
                    "/api/users",
                    "/api/users/confirmations",
                    "/api/price-quotes",
                    "/api/orders/limit-checks",
                    "/api/withdrawal-statements",
                    "/api/addresses/quotes",
                    "/api/addresses/searches",
                    "/api/discount-codes/quotes");

    /// Login endpoints, and the webhooks of the supplier, the payment provider and Amazon SES,
    /// which authenticate by signature.
    private static final List<PathPattern> ANY_METHOD =
            patterns(
                    "/api/auth/**",
                    "/api/session/**",
                    "/api/supplier/**",
                    "/api/payments/notifications",
                    "/api/ses/notifications");

    private static final List<PathPattern> UNSUBSCRIBE_LINKS =
            patterns(
                    "/api/marketing/unsubscribe",
                    "/api/advertising/unsubscribe",
                    "/api/restock-subscriptions/unsubscribe");

    private PublicPaths() {}

    public static boolean include(ServerHttpRequest request) {
        return include(request.getMethod(), request.getPath().pathWithinApplication());
    }

    public static boolean include(HttpMethod method, PathContainer path) {
        if (matches(ANY_METHOD, path) || isUnsubscribeLink(path)) {
            return true;
        }
        if (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)) {
            return matches(GET, path) || matches(PHOTOS, path);
        }
        return method.equals(HttpMethod.POST) && matches(POST, path);
    }

    /// Whether this is an email's unsubscribe link, which is authorised by its token alone.
    static boolean isUnsubscribeLink(PathContainer path) {
        return matches(UNSUBSCRIBE_LINKS, path);
    }

    static boolean isPhoto(ServerHttpRequest request) {
        return matches(PHOTOS, request.getPath().pathWithinApplication());
    }

    private static boolean matches(List<PathPattern> patterns, PathContainer path) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(path));
    }

    private static List<PathPattern> patterns(String... paths) {
        return Stream.of(paths).map(PathPatternParser.defaultInstance::parse).toList();
    }
}
