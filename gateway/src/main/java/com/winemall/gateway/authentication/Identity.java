package com.winemall.gateway.authentication;

import java.util.Objects;
import org.springframework.security.oauth2.jwt.Jwt;

/// What a request's access token says about the caller.
public sealed interface Identity {

    /// @param token verified, and with a subject
    record Customer(Jwt token) implements Identity {

        public String id() {
            return Objects.requireNonNull(token.getSubject());
        }
    }

    /// There is no token.
    record Anonymous() implements Identity {}

    /// The token is expired, revoked, malformed, or signed by another party.
    record InvalidToken() implements Identity {}

    /// The token is in a cookie, but another site started the request.
    record CrossSiteRequest() implements Identity {}

    /// There are no keys to check the token with.
    record KeysUnavailable() implements Identity {}
}
