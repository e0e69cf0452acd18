package com.winemall.test;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CustomerId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Issues access tokens and publishes their keys over HTTP, like user-service.
public final class TestTokens {

    /// The service key of all services under test.
    public static final String SERVICE_KEY = "these-calls-are-made-by-the-tests-only";

    private static final String ISSUER = "winemall";
    private static final String KEYS = "/.well-known/jwks.json";

    /// Longer than all advances of the clock in the tests that share a service.
    public static final Duration LIFETIME = Duration.ofDays(20 * 365);

    private static final ECKey KEY = newKey("test");
    private static final ScriptedServer SERVER = serveKeys();

    private TestTokens() {}

    /// Address of the published keys.
    public static URI keysUri() {
        return URI.create(SERVER.url() + KEYS);
    }

    public static String customer(CustomerId id) {
        return customer(id, TestClock.now());
    }

    /// @param now time of the service under test
    public static String customer(CustomerId id, Instant now) {
        return signed(KEY, claims(id, List.of("CUSTOMER"), now.plus(LIFETIME)));
    }

    /// @param locale the user's language, or null for a token without one
    public static String customerWithLocale(CustomerId id, @Nullable String locale) {
        return customerWith(id, "locale", locale);
    }

    public static String admin(CustomerId id) {
        return admin(id, TestClock.now());
    }

    /// The login counts as recent for as long as the token is valid.
    ///
    /// @param now time of the service under test
    public static String admin(CustomerId id, Instant now) {
        return admin(id, now, now.plus(LIFETIME));
    }

    /// Of an administrator whose login is too old for the calls that need a recent one.
    public static String adminWithOldLogin(CustomerId id) {
        return admin(id, TestClock.now(), TestClock.now().minus(Duration.ofMinutes(6)));
    }

    private static String admin(CustomerId id, Instant now, Instant loggedInAt) {
        var claims = claims(id, List.of("CUSTOMER", "ADMIN"), now.plus(LIFETIME));
        return signed(
                KEY,
                new JWTClaimsSet.Builder(claims).claim("auth_time", Date.from(loggedInAt)).build());
    }

    /// @param role the staff role, such as `CELLAR`
    public static String staff(CustomerId id, String role) {
        return signed(KEY, claims(id, List.of("CUSTOMER", role), TestClock.now().plus(LIFETIME)));
    }

    /// Of a staff member who has no second factor.
    public static String staffWithoutRole(CustomerId id) {
        return customerWith(id, "staff", true);
    }

    /// Of an integration with an API key, which is not a customer.
    public static String apiKey(CustomerId id, String... roles) {
        var claims = claims(id, List.of(roles), TestClock.now().plus(LIFETIME));
        return signed(KEY, new JWTClaimsSet.Builder(claims).claim("name", "Till (API)").build());
    }

    /// Of a user who has not confirmed the email address.
    public static String unconfirmed(CustomerId id) {
        return customerWith(id, "email_verified", false);
    }

    /// Of a user whose age was checked.
    public static String adult(CustomerId id) {
        return customerWith(id, "adult", true);
    }

    public static String vip(CustomerId id) {
        return customerWith(id, "grade", "VIP");
    }

    public static String inGroup(CustomerId id, UUID group) {
        return customerWith(id, "groups", List.of(group.toString()));
    }

    /// Of a person's second account.
    ///
    /// @param from when it begins to count
    public static String secondAccount(CustomerId id, Instant from) {
        return customerWith(id, "account_from", Date.from(from));
    }

    /// Of a user who confirmed the email address at this time.
    public static String confirmedAt(CustomerId id, Instant time) {
        return customerWith(id, "confirmed_at", Date.from(time));
    }

    /// @param mailboxHash the same for users whose emails arrive in one place
    public static String withMailboxHash(CustomerId id, String mailboxHash) {
        return customerWith(id, "mailbox_hash", mailboxHash);
    }

    /// An expired token.
    public static String expired(CustomerId id) {
        return signed(KEY, claims(id, List.of("ADMIN"), TestClock.now().minus(LIFETIME)));
    }

    /// Signed with another key under the same key id.
    public static String foreign(CustomerId id) {
        return signed(newKey("test"), claims(id, List.of("ADMIN"), TestClock.now().plus(LIFETIME)));
    }

    /// `alg: none`.
    public static String unsigned(CustomerId id) {
        return new PlainJWT(claims(id, List.of("ADMIN"), TestClock.now().plus(LIFETIME)))
                .serialize();
    }

    private static String customerWith(CustomerId id, String claim, @Nullable Object value) {
        var claims = claims(id, List.of("CUSTOMER"), TestClock.now().plus(LIFETIME));
        return signed(KEY, new JWTClaimsSet.Builder(claims).claim(claim, value).build());
    }

    public static String inBrowserOf(CustomerId id, CustomerId formerGuest) {
        return customerWith(id, "former_guest", formerGuest.toString());
    }

    private static JWTClaimsSet claims(CustomerId id, List<String> roles, Instant expiry) {
        return new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .subject(id.toString())
                .claim("name", "Tester")
                .claim("mailbox_hash", "mailbox hash of " + id)
                .claim("roles", roles)
                .issueTime(Date.from(expiry.minus(LIFETIME)))
                .expirationTime(Date.from(expiry))
                .build();
    }

    private static String signed(ECKey key, JWTClaimsSet claims) {
        try {
            var token =
                    new SignedJWT(
                            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                            claims);
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("token not signed", e);
        }
    }

    private static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("key not generated", e);
        }
    }

    private static ScriptedServer serveKeys() {
        var server = new ScriptedServer();
        server.respond("GET " + KEYS, 200, new JWKSet(KEY.toPublicJWK()).toString());
        return server;
    }
}
