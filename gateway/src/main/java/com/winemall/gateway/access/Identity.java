package com.winemall.gateway.access;

import java.util.Objects;
import org.springframework.security.oauth2.jwt.Jwt;

/// The result of authenticating a request.
public sealed interface Identity {

    /// @param token the verified JWT, which has a subject
    record Customer(Jwt token) implements Identity {

        public String id() {
            return Objects.requireNonNull(token.getSubject());
        }
    }

    /// There is no token.
    record Anonymous() implements Identity {

        public static final String REJECTION_DETAIL = "Log in first";
    }

    /// The token is expired, revoked, malformed, or signed by another party.
    record InvalidToken() implements Identity {

        public static final String REJECTION_DETAIL = "The access token is invalid or expired";
    }

    /// The token is in the cookie of a cross-site request (possible CSRF).
    record CrossSiteRequest() implements Identity {

        public static final String REJECTION_DETAIL =
                "Cookies are accepted only with requests from the shop's own pages";
    }

    /// user-service is unavailable, so the token or API key cannot be verified.
    record KeysUnavailable() implements Identity {}
}
