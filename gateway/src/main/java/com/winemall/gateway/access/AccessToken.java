package com.winemall.gateway.access;

import com.winemall.gateway.client.Client;
import com.winemall.tokens.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.server.ServerWebExchange;

/// Reads a request's access token (JWT).
public final class AccessToken {

    /// The attribute in which [AuthenticationFilter] leaves the token.
    static final String VERIFIED = AccessToken.class.getName();

    private AccessToken() {}

    /// Returns null if the caller of this routed request is not logged in.
    public static @Nullable Jwt verified(ServerWebExchange exchange) {
        return exchange.getAttribute(VERIFIED);
    }

    /// Returns the client whose limits and shares apply to this request.
    public static Client clientOf(ServerWebExchange exchange) {
        var token = verified(exchange);
        return Client.of(exchange.getRequest(), token == null ? null : token.getSubject());
    }

    /// Whether a verified token has any role other than customer.
    public static boolean isOfStaff(Jwt token) {
        return token.getClaims().get("roles") instanceof List<?> roles
                && roles.stream().anyMatch(role -> !Role.CUSTOMER.name().equals(role));
    }

    /// Reads the token of a state-changing request, without verifying it.
    ///
    /// @return null if there is no token, or if it is in the cookie of a cross-site request
    public static @Nullable String of(ServerHttpRequest request) {
        var token = BearerToken.of(request.getHeaders());
        return token == null && AccessCookie.isSameOrigin(request)
                ? AccessCookie.of(request)
                : token;
    }
}
