package com.winemall.gateway.authentication;

import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;

/// The access token of a request that changes something.
public final class AccessToken {

    private AccessToken() {}

    /// @return not verified; null if there is none, or it is in a cookie that another site has sent
    public static @Nullable String of(ServerHttpRequest request) {
        var token = BearerToken.of(request);
        return token == null && AccessCookie.isSameOrigin(request)
                ? AccessCookie.of(request)
                : token;
    }
}
