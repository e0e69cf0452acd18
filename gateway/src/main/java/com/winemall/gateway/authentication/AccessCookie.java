package com.winemall.gateway.authentication;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Login by cookie, for browsers. user-service sets the cookies at `/api/session`.
final class AccessCookie {

    /// The pattern matches the decoded path, as the routes and user-service do.
    private static final PathPattern SESSION =
            PathPatternParser.defaultInstance.parse("/api/session/**");

    /// With this prefix, browsers accept the cookie over HTTPS and from this host only.
    private static final String HTTPS_ACCESS = "__Host-access";

    private static final String HTTP_ACCESS = "access";

    private AccessCookie() {}

    static @Nullable String of(ServerHttpRequest request) {
        var name = "https".equals(request.getURI().getScheme()) ? HTTPS_ACCESS : HTTP_ACCESS;
        var cookie = request.getCookies().getFirst(name);
        return cookie == null ? null : cookie.getValue();
    }

    /// Whether the request logs in or out, or refreshes the session.
    static boolean changedBy(ServerHttpRequest request) {
        return SESSION.matches(request.getPath().pathWithinApplication());
    }

    /// Browsers attach cookies to requests that other sites start. Requests that change something,
    /// and WebSockets, are therefore accepted from our own pages only.
    static boolean isSameOrigin(ServerHttpRequest request) {
        var headers = request.getHeaders();
        if (request.getMethod().equals(HttpMethod.GET) && headers.getUpgrade() == null) {
            return true;
        }
        var site = headers.getFirst("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin");
        }
        // `Sec-Fetch-Site` is missing in Chromium's WebSocket handshake, and over plain HTTP to any
        // host but localhost. The origin is compared with the host instead.
        var origin = headers.getOrigin();
        var host = headers.getFirst(HttpHeaders.HOST);
        return origin != null && origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
    }
}
