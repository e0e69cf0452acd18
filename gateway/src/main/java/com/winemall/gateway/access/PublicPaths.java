package com.winemall.gateway.access;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Requests that need no access token.
public final class PublicPaths {

    private static final List<PathPattern> PHOTOS = patterns("/api/products/*/photo/*");

    private static final List<PathPattern> GET =
            patterns(
                    "/api/products",
                    "/api/products/*",
                    "/api/events",
                    "/api/events/*",
                    "/api/events/*/statistics",
                    "/api/events/*/story",
                    "/api/events/*/lots",
                    "/api/events/*/admissions",
                    "/api/events/*/outcomes",
                    "/api/coupon-campaigns",
                    "/api/coupon-campaigns/*",
                    "/api/coupon-campaigns/*/statistics",
                    "/api/checkout",
                    "/api/addresses/rules",
                    "/api/fulfilment",
                    "/api/closure",
                    "/api/login-providers",
                    "/.well-known/**",
                    "/docs/**");

    private static final List<PathPattern> POST =
            patterns("/api/users", "/api/users/confirmations", "/api/addresses/quotes");

    /// These paths are for logins, and for calls that have a signature instead of a token: those of
    /// the supplier, the payment provider and Amazon SES.
    private static final List<PathPattern> ANY_METHOD =
            patterns(
                    "/api/auth/**",
                    "/api/session/**",
                    "/api/factory/**",
                    "/api/payments/notifications",
                    "/api/ses/notifications");

    private static final List<PathPattern> UNSUBSCRIBE_LINKS =
            patterns("/api/advertising/unsubscribe", "/api/restock-subscriptions/unsubscribe");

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

    /// Whether the request follows a link in a mail, whose token is all that authorizes it.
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
