package com.winemall.gateway.access;

import com.winemall.tokens.TokenDecoder;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Verifies a JWT and resolves the caller's identity. Thread-safe and non-blocking.
@Component
public class Authenticator {

    private final TokenDecoder tokens;
    private final RevocationCache revocations;
    private final Clock clock;

    Authenticator(TokenDecoder tokens, RevocationCache revocations, Clock clock) {
        this.tokens = tokens;
        this.revocations = revocations;
        this.clock = clock;
    }

    /// Identifies the caller by the token in a header, or else by the cookie. Browsers also send
    /// the cookie when it has expired or was revoked, and a public request must not fail then.
    public Mono<Identity> identify(
            @Nullable String bearer,
            @Nullable String cookie,
            BooleanSupplier isSameOrigin,
            BooleanSupplier isPublic) {
        if (bearer != null) {
            return verify(bearer);
        }
        if (cookie == null) {
            return Mono.just(new Identity.Anonymous());
        }
        var verified =
                isSameOrigin.getAsBoolean()
                        ? verify(cookie)
                        : Mono.<Identity>just(new Identity.CrossSiteRequest());
        return verified.map(identity ->
                identity instanceof Identity.Customer || !isPublic.getAsBoolean()
                        ? identity
                        : new Identity.Anonymous());
    }

    /// Returns the user authenticated by a document request's cookie, if any.
    public Mono<Optional<Jwt>> userOf(@Nullable String cookie) {
        return cookie == null
                ? Mono.just(Optional.empty())
                : verify(cookie)
                        .map(it ->
                                it instanceof Identity.Customer(var token)
                                        ? Optional.of(token)
                                        : Optional.empty());
    }

    /// Verifies the token without blocking the calling thread.
    public Mono<Identity> verify(String token) {
        var valid = tokens.decodeWithCachedKeys(token);
        return valid == null
                ? Mono.fromCallable(() -> verifyNow(token)).subscribeOn(Schedulers.boundedElastic())
                : Mono.just(of(valid));
    }

    /// Checks a token that was verified earlier, and may since have expired or been revoked.
    public Mono<Identity> recheck(Jwt verified) {
        return clock.instant().isBefore(Objects.requireNonNull(verified.getExpiresAt()))
                ? Mono.just(of(verified))
                : verify(verified.getTokenValue());
    }

    /// Blocks if the public keys have to be fetched.
    private Identity verifyNow(String token) {
        try {
            return of(tokens.decode(token));
        } catch (BadJwtException _) {
            return new Identity.InvalidToken();
        } catch (JwtException _) {
            return new Identity.KeysUnavailable();
        }
    }

    private Identity of(Jwt token) {
        return token.getSubject() == null || revocations.isRevoked(token)
                ? new Identity.InvalidToken()
                : new Identity.Customer(token);
    }
}
