package com.winemall.gateway;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.test.TestClock;
import com.winemall.tokens.Es256;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/// Valid and invalid access tokens, and the document with the public keys.
final class Tokens {

    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final ECKey OURS = newKey("ours");

    private Tokens() {}

    static String publishedKeys() {
        return new JWKSet(OURS.toPublicJWK()).toString();
    }

    static String of(String person) {
        return signed(OURS, claims("winemall", person, inAnHour()));
    }

    static String until(Instant expiry, String person) {
        return signed(OURS, claims("winemall", person, expiry));
    }

    static String until(Instant expiry, String person, String role) {
        return with(expiry, person, "roles", List.of("CUSTOMER", role));
    }

    static String ofAnAdult(String person) {
        return with(inAnHour(), person, "adult", true);
    }

    static String with(Instant expiry, String person, String claim, Object value) {
        return signed(
                OURS,
                new JWTClaimsSet.Builder(claims("winemall", person, expiry))
                        .claim(claim, value)
                        .build());
    }

    static String expired() {
        return signed(OURS, claims("winemall", "customer", TestClock.now().minusSeconds(60)));
    }

    static String ofAnotherIssuer() {
        return signed(OURS, claims("somewhere", "customer", inAnHour()));
    }

    static String withoutExpiry() {
        return signed(
                OURS, new JWTClaimsSet.Builder().issuer("winemall").subject("customer").build());
    }

    /// Signed with another key under the same key id.
    static String foreign() {
        return signed(newKey("ours"), claims("winemall", "customer", inAnHour()));
    }

    /// Signed with an unknown key.
    static String ofAnUnknownKey() {
        return signed(newKey("theirs"), claims("winemall", "customer", inAnHour()));
    }

    /// `alg: none`.
    static String unsigned() {
        return new PlainJWT(claims("winemall", "customer", inAnHour())).serialize();
    }

    /// An HMAC with the public key as the secret.
    static String hashed() {
        try {
            var token =
                    new SignedJWT(
                            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("ours").build(),
                            claims("winemall", "customer", inAnHour()));
            token.sign(new MACSigner(OURS.toECPublicKey().getEncoded()));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("no token", e);
        }
    }

    private static Instant inAnHour() {
        return TestClock.now().plus(LIFETIME);
    }

    private static JWTClaimsSet claims(String issuer, String person, Instant expiry) {
        return new JWTClaimsSet.Builder()
                .issuer(issuer)
                .subject(person)
                .claim("roles", List.of("CUSTOMER"))
                .issueTime(Date.from(expiry.minus(LIFETIME)))
                .expirationTime(Date.from(expiry))
                .build();
    }

    private static String signed(ECKey key, JWTClaimsSet claims) {
        try {
            return new Es256.Signer(key.getKeyID(), key.toPrivateKey()).sign(claims);
        } catch (JOSEException e) {
            throw new IllegalStateException("no token", e);
        }
    }

    private static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("no key", e);
        }
    }
}
