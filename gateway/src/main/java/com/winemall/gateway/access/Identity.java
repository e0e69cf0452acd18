package com.winemall.gateway.access;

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
    record Anonymous() implements Identity {

        public static final String REFUSAL = "Log in first";
    }

    /// The token is expired, revoked, malformed, or signed by another party.
    record InvalidToken() implements Identity {

        public static final String REFUSAL = "The access token is invalid or expired";
    }

    /// The token is in a cookie, but another site started the request.
    record CrossSiteRequest() implements Identity {

        public static final String REFUSAL =
                "Cookies are accepted only with requests from the shop's own pages";
    }

    /// user-service does not answer, so the token or the API key cannot be checked.
    record KeysUnavailable() implements Identity {}
}
