package com.winemall.user.token;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CustomerId;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.tokens.Es256;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.token.SigningKeyStore.SigningKey;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class AccessTokenIT {

    private final Api api;
    private final TestClock clock;
    private final SigningKeyStore keys;

    AccessTokenIT(Api api, TestClock clock, SigningKeyStore keys) {
        this.api = api;
        this.clock = clock;
        this.keys = keys;
    }

    @Test
    void a_token_contains_the_user_and_matches_the_published_key()
            throws ParseException, JOSEException {
        var user = api.aUser();

        var token = SignedJWT.parse(user.accessToken());

        assertThat(token.getHeader().getAlgorithm()).isEqualTo(JWSAlgorithm.ES256);
        var key = publishedKeys().getKeyByKeyId(token.getHeader().getKeyID()).toECKey();
        assertThat(key.size()).isEqualTo(256);
        assertThat(token.verify(new ECDSAVerifier(key))).isTrue();
        assertThat(token.getJWTClaimsSet().getClaims().keySet())
                .containsExactlyInAnyOrder(
                        "iss",
                        "sub",
                        "name",
                        "locale",
                        "roles",
                        "ver",
                        "sid",
                        "auth_time",
                        "iat_ms",
                        "email_verified",
                        "mailbox_hash",
                        "iat",
                        "exp");
        assertThat(token.getJWTClaimsSet().getIssuer()).isEqualTo("winemall");
        assertThat(token.getJWTClaimsSet().getSubject()).isEqualTo(user.id());
        assertThat(token.getJWTClaimsSet().getStringClaim("name")).isEqualTo("Anna");
        assertThat(token.getJWTClaimsSet().getStringListClaim("roles")).containsExactly("CUSTOMER");
        assertThat(token.getJWTClaimsSet().getIssueTime().toInstant()).isEqualTo(clock.instant());
        assertThat(token.getJWTClaimsSet().getExpirationTime().toInstant())
                .isEqualTo(clock.instant().plus(Duration.ofMinutes(15)));
    }

    @Test
    void an_administrator_is_a_customer_too() throws ParseException {
        var token = SignedJWT.parse(api.administratorToken());

        assertThat(token.getJWTClaimsSet().getStringListClaim("roles"))
                .containsExactly("CUSTOMER", "ADMIN");
    }

    @Test
    void staff_whose_role_awaits_a_second_factor_are_still_marked_as_staff(
            @Autowired AccessTokenIssuer issuer,
            @Autowired UserRepository users,
            @Autowired JdbcClient jdbc)
            throws ParseException {
        var id = UUID.fromString(api.aUser().id());
        jdbc.sql("update user_account set role = 'SUPPORT' where id = ?").param(id).update();
        var user = users.findOneById(id).orElseThrow();

        var token = issuer.issue(user, Role.CUSTOMER, Duration.ofMinutes(1));

        var claims = SignedJWT.parse(token.value().value()).getJWTClaimsSet();
        assertThat(claims.getStringListClaim("roles")).containsExactly("CUSTOMER");
        assertThat(claims.getBooleanClaim("staff")).isTrue();
    }

    @Test
    void the_published_keys_are_cacheable_and_public_only() throws ParseException {
        var response = api.get("/.well-known/jwks.json", bearer("worn.out.token"));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.header("Cache-Control")).isEqualTo("max-age=300, public");
        assertThat(publishedKeys().getKeys()).isNotEmpty().noneMatch(key -> key.isPrivate());
        assertThat(response.json().at("/keys/0/kty").asString()).isEqualTo("EC");
        assertThat(response.json().at("/keys/0/use").asString()).isEqualTo("sig");
        assertThat(response.json().at("/keys/0/alg").asString()).isEqualTo("ES256");
        assertThat(response.json().at("/keys/0").propertyNames())
                .containsExactlyInAnyOrder("kty", "crv", "use", "kid", "alg", "x", "y");
    }

    @Test
    void a_token_expires_after_its_lifetime_and_the_clock_skew() {
        var user = api.aUser();
        clock.advance(Duration.ofMinutes(15).plusSeconds(9));
        assertThat(api.get("/api/users/me", user.bearer()).status()).isEqualTo(200);

        clock.advance(Duration.ofSeconds(2));

        assertThat(api.get("/api/users/me", user.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
    }

    @Test
    void tokens_of_other_issuers_are_rejected() throws JOSEException {
        var user = new CustomerId(UUID.fromString(api.aUser().id()));
        var signingKey = keys.read().getFirst();
        var now = clock.instant();

        var symmetric =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.HS256).keyID(signingKey.kid()).build(),
                        claims("winemall", user, now));
        symmetric.sign(new MACSigner(signingKey.publicKey().getEncoded()));
        var otherIssuer = signed(signingKey, claims("another-issuer", user, now));
        var otherAlgorithm =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.ES512).keyID(signingKey.kid()).build(),
                        claims("winemall", user, now));
        otherAlgorithm.sign(new ECDSASigner(new ECKeyGenerator(Curve.P_521).generate()));
        var whole = signed(signingKey, claims("winemall", user, now));

        var tampered = new StringBuilder(whole);
        int middle = whole.indexOf('.') + 20;
        tampered.setCharAt(middle, whole.charAt(middle) == 'A' ? 'B' : 'A');

        assertThat(
                        List.of(
                                TestTokens.unsigned(user),
                                TestTokens.foreign(user),
                                TestTokens.expired(user),
                                TestTokens.admin(user),
                                symmetric.serialize(),
                                otherIssuer,
                                otherAlgorithm.serialize(),
                                tampered.toString(),
                                whole.substring(0, whole.lastIndexOf('.') + 1)))
                .allSatisfy(token -> {
                    var response = api.get("/api/users/me", bearer(token));
                    assertThat(response.outcome()).isEqualTo("401 UNAUTHENTICATED");
                    assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer");
                });
        assertThat(api.get("/api/users/me", bearer(whole)).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Bearer",
                "Bearer ",
                "Bearer x",
                "Bearer a.b.c",
                "Bearer ..",
                "Basic YTpi",
                "Bearer é"
            })
    void invalid_tokens_are_rejected(String header) {
        assertThat(api.get("/api/users/me", "Authorization", header).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
    }

    @Test
    void the_openapi_document_describes_passwords_as_strings() {
        var document = api.get("/v3/api-docs");

        assertThat(document.status()).isEqualTo(200);
        assertThat(document.json().get("paths").propertyNames())
                .contains(
                        "/api/users",
                        "/api/users/me",
                        "/api/auth/login",
                        "/api/auth/refresh",
                        "/api/auth/logout",
                        "/.well-known/jwks.json")
                .doesNotContain("/audit/checks");
        assertThat(document.json().at("/components/securitySchemes/token/scheme").asString())
                .isEqualTo("bearer");
        var password = document.json().at("/components/schemas/SignUp/properties/password");
        var reference = password.path("$ref").asString("");
        var schema = reference.isEmpty() ? password : document.json().at(reference.substring(1));
        assertThat(schema.get("type").asString()).isEqualTo("string");
    }

    private JWKSet publishedKeys() throws ParseException {
        return JWKSet.parse(api.get("/.well-known/jwks.json").body());
    }

    private static String signed(SigningKey key, JWTClaimsSet claims) {
        return new Es256.Signer(key.kid(), key.privateKey()).sign(claims);
    }

    private static JWTClaimsSet claims(String issuer, CustomerId subject, Instant now) {
        return new JWTClaimsSet.Builder()
                .issuer(issuer)
                .subject(subject.toString())
                .claim("roles", List.of("CUSTOMER", "ADMIN"))
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plusSeconds(60)))
                .build();
    }
}
