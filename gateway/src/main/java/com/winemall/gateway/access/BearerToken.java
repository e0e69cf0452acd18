package com.winemall.gateway.access;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/// Extracts bearer tokens from request headers.
final class BearerToken {

    private static final String SCHEME = "Bearer ";
    private static final String INVALID = "";

    private BearerToken() {}

    /// Returns null if the request has no token. If `Authorization` has another scheme than
    /// `Bearer`, it returns an empty token, which fails verification.
    static @Nullable String of(HttpHeaders headers) {
        var authorization = headers.getFirst(HttpHeaders.AUTHORIZATION);
        if (authorization != null) {
            return authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                    ? authorization.substring(SCHEME.length()).strip()
                    : INVALID;
        }
        var protocols = headers.getFirst("Sec-WebSocket-Protocol");
        return protocols == null ? null : fromSubprotocols(protocols);
    }

    /// Scripts cannot set the headers of a WebSocket, so they send the token as a subprotocol:
    /// `bearer, <accessToken>`.
    private static @Nullable String fromSubprotocols(String protocols) {
        var offered = protocols.split(",", -1);
        return offered.length == 2 && offered[0].strip().toLowerCase(Locale.ROOT).equals("bearer")
                ? offered[1].strip()
                : null;
    }
}
