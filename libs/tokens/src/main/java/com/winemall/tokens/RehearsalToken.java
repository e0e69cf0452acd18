package com.winemall.tokens;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/// A token with the form of an access token, to run the code that verifies them before a crowd
/// comes. Its key is made for it and forgotten, so no [TokenDecoder] accepts it.
public final class RehearsalToken {

    private static final int KEY_BITS = 2048;
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private final Clock clock;

    /// Made when it is first needed, which takes up to a second.
    private volatile @Nullable Signed signed;

    public RehearsalToken(Clock clock) {
        this.clock = clock;
    }

    public String value() {
        return signed().token();
    }

    public boolean is(String token) {
        var own = signed;
        return own != null && own.token().equals(token);
    }

    /// As much work as an access token that is seen for the first time.
    public Jwt verify() {
        var own = signed();
        return own.verifier().decode(own.token());
    }

    private synchronized Signed signed() {
        var own = signed;
        if (own == null) {
            own = sign();
            signed = own;
        }
        return own;
    }

    private Signed sign() {
        var claims =
                new JWTClaimsSet.Builder()
                        .issuer(TokenDecoder.ISSUER)
                        .subject(new UUID(0, 0).toString())
                        .claim("name", "rehearsal")
                        .claim("roles", List.of(Role.CUSTOMER.name()))
                        .claim("adult", true)
                        .issueTime(Date.from(clock.instant()))
                        .expirationTime(Date.from(clock.instant().plus(LIFETIME)))
                        .build();
        try {
            var key = new RSAKeyGenerator(KEY_BITS).keyID("rehearsal").generate();
            var token =
                    new SignedJWT(
                            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                            claims);
            token.sign(new RSASSASigner(key));
            var keys = new ImmutableJWKSet<SecurityContext>(new JWKSet(key.toPublicJWK()));
            return new Signed(token.serialize(), TokenDecoder.verifier(keys, clock));
        } catch (JOSEException e) {
            throw new IllegalStateException("this JDK cannot sign with RSA", e);
        }
    }

    private record Signed(String token, JwtDecoder verifier) {}
}
