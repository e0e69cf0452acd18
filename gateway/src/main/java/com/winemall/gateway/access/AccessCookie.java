package com.winemall.gateway.access;

import com.winemall.gateway.server.NettyExchange;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/// Cookie authentication and CSRF protection for browsers. user-service sets the cookies at
/// `/api/session`.
public final class AccessCookie {

    /// The pattern matches the decoded path, as the routes and user-service do.
    private static final PathPattern SESSION =
            PathPatternParser.defaultInstance.parse("/api/session/**");

    /// With this prefix, browsers accept the cookie over HTTPS and from this host only.
    private static final String HTTPS_ACCESS = "__Host-access";

    private static final String HTTP_ACCESS = "access";

    private static final Pattern SCHEME = Pattern.compile("^https?://");

    private AccessCookie() {}

    private static String name(boolean isHttps) {
        return isHttps ? HTTPS_ACCESS : HTTP_ACCESS;
    }

    static @Nullable String of(ServerHttpRequest request) {
        var name = name("https".equals(request.getURI().getScheme()));
        var cookie = request.getCookies().getFirst(name);
        return cookie == null ? null : cookie.getValue();
    }

    /// Returns the access token in the cookie, which is not verified yet.
    public static @Nullable String of(NettyExchange exchange) {
        return exchange.cookie(name(exchange.isHttps()));
    }

    /// Whether the request logs in or out, or refreshes the session.
    static boolean changedBy(ServerHttpRequest request) {
        return SESSION.matches(request.getPath().pathWithinApplication());
    }

    static boolean isSameOrigin(ServerHttpRequest request) {
        var headers = request.getHeaders();
        return isSameOrigin(request.getMethod(), headers, headers.getFirst(HttpHeaders.HOST));
    }

    /// Whether the request passes the CSRF check, so that its cookies can be trusted.
    public static boolean isSameOrigin(NettyExchange exchange) {
        var origin = exchange.origin();
        return isSameOrigin(
                exchange.method(), exchange.headers(), origin.substring(origin.indexOf("//") + 2));
    }

    /// CSRF protection. Browsers attach cookies to cross-site requests, so state-changing requests
    /// and WebSocket handshakes must be same-origin.
    private static boolean isSameOrigin(
            HttpMethod method, HttpHeaders headers, @Nullable String host) {
        if (method.equals(HttpMethod.GET) && headers.getUpgrade() == null) {
            return true;
        }
        var site = headers.getFirst("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin");
        }
        // `Sec-Fetch-Site` is missing in Chromium's WebSocket handshake, and over plain HTTP to any
        // host but localhost. The origin is compared with the host instead.
        var origin = headers.getOrigin();
        return origin != null && SCHEME.matcher(origin).replaceFirst("").equalsIgnoreCase(host);
    }
}
