package com.winemall.tokens;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import com.winemall.contracts.CustomerId;
import com.winemall.embedded.FreePorts;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtException;

class TokenDecoderTest {

    private static final ECKey KEY = newKey("one");
    private static final ECKey NEXT_KEY = newKey("two");
    private static final ECKey FOREIGN_KEY_OF_THE_SAME_NAME = newKey("one");
    private static final ECKey UNKNOWN_KEY = newKey("unknown");
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final TestClock clock = new TestClock(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    private final KeyServer keys = new KeyServer(KEY);
    private final TokenDecoder decoder = new TokenDecoder(List.of(goneUri(), keys.uri), clock);

    @AfterEach
    void close() {
        keys.stop();
    }

    @Test
    void only_short_tokens_in_base64url_reach_the_verifier() {
        assertThat(TokenDecoder.isWellFormed("head.body.sign")).isTrue();
        assertThat(TokenDecoder.isWellFormed("two words.body.sign")).isFalse();
        assertThat(TokenDecoder.isWellFormed("head.body.why?")).isFalse();
        assertThat(TokenDecoder.isWellFormed("h".repeat(4_096) + ".body.sign")).isFalse();
    }

    @Test
    void tokens_of_user_service_are_valid() {
        var token = decoder.decode(token("anna"));

        assertThat(token.getSubject()).isEqualTo("anna");
        assertThat(token.getClaimAsStringList("roles")).containsExactly("CUSTOMER");
        assertThat(token.getExpiresAt()).isEqualTo(clock.instant().plus(LIFETIME));
    }

    @Test
    void other_tokens_are_invalid() throws JOSEException {
        var publicKey = KEY.toECPublicKey().getEncoded();
        var good = token("anna");

        rejects(signed(FOREIGN_KEY_OF_THE_SAME_NAME, claims("anna").build()));
        rejects(signed(KEY, claims("anna").issuer("other").build()));
        rejects(signed(KEY, claims("anna").issuer(null).build()));
        rejects(signed(KEY, claims("anna").expirationTime(null).build()));
        rejects(new PlainJWT(claims("anna").build()).serialize());
        rejects(signed(JWSAlgorithm.HS256, new MACSigner(publicKey)));
        rejects(
                signed(
                        JWSAlgorithm.ES512,
                        new ECDSASigner(new ECKeyGenerator(Curve.P_521).generate())));
        rejects(signed(new JWSHeader.Builder(JWSAlgorithm.ES256).type(JOSEObjectType.JOSE)));
        rejects(signed(new JWSHeader.Builder(JWSAlgorithm.ES256).criticalParams(Set.of("new"))));
        rejects(
                signed(
                        KEY,
                        claims("anna")
                                .notBeforeTime(Date.from(clock.instant().plusSeconds(60)))
                                .build()));
        rejects(withPayload(good, "{\"iss\":\"winemall\",\"sub\":\"anna\",\"exp\":9999999999}"));
        rejects(good.substring(0, good.lastIndexOf('.') + 1));
        rejects("garbage");
        rejects("a.b.c");
        rejects("");
    }

    @Test
    void the_jdk_verifies_native_signatures() throws JOSEException, ParseException {
        assertThat(Es256.NATIVE != null).isEqualTo(Conscrypt.isAvailable());
        for (int i = 0; i < 20; i++) {
            var token = token("안나");

            assertThat(SignedJWT.parse(token).verify(new ECDSAVerifier(KEY))).isTrue();
            assertThat(decoder.decode(token).getSubject()).isEqualTo("안나");
        }
    }

    @Test
    void the_tokens_of_the_services_tests_are_valid() {
        var ofTests = new TokenDecoder(List.of(TestTokens.keysUri()), clock);
        for (int i = 0; i < 20; i++) {
            var token = TestTokens.confirmedAt(new CustomerId(UUID.randomUUID()), clock.instant());

            assertThat(ofTests.decode(token).getClaimAsInstant("confirmed_at"))
                    .isEqualTo(clock.instant());
        }
    }

    @Test
    void a_token_expires_after_its_expiry_and_the_clock_skew() {
        var token = token("anna");

        clock.advance(LIFETIME.plusSeconds(9));
        assertThat(decoder.decode(token).getSubject()).isEqualTo("anna");

        clock.advance(Duration.ofSeconds(2));
        rejects(token);
    }

    @Test
    void a_verified_token_is_cached_until_it_expires() {
        var token = token("anna");
        assertThat(decoder.decodeWithCachedKeys(token)).isNull();

        var first = decoder.decode(token);

        for (var again : List.of(decoder.decode(token), decoder.decodeWithCachedKeys(token))) {
            assertThat(again).isEqualTo(first);
            assertThat(again.getClaims()).isEqualTo(first.getClaims());
            // A second verification would have read the claim into a new list.
            assertThat(again.getClaims().get("roles")).isSameAs(first.getClaims().get("roles"));
        }
        clock.advance(LIFETIME.plusMinutes(1));
        assertThat(decoder.decodeWithCachedKeys(token)).isNull();
        rejects(token);
    }

    @Test
    void a_token_is_verified_at_once_only_if_its_key_is_cached() {
        decoder.decode(token("anna"));
        keys.publish(KEY, NEXT_KEY);

        assertThat(decoder.decodeWithCachedKeys(token("bert")).getSubject()).isEqualTo("bert");
        assertThat(decoder.decodeWithCachedKeys(signed(NEXT_KEY, claims("carl").build()))).isNull();
        assertThat(keys.fetched).hasValue(1);
    }

    @Test
    void fetched_keys_stay_in_use_while_user_service_is_down() {
        decoder.decode(token("anna"));
        keys.stop();

        assertThat(decoder.decode(token("bert")).getSubject()).isEqualTo("bert");
        assertThat(decoder.decode(token("carl")).getSubject()).isEqualTo("carl");
        rejects(signed(FOREIGN_KEY_OF_THE_SAME_NAME, claims("anna").build()));
        rejects(signed(UNKNOWN_KEY, claims("anna").build()));
        assertThat(keys.fetched).hasValue(1);
    }

    @Test
    void a_new_key_is_fetched_with_the_first_token_signed_by_it() {
        decoder.decode(token("anna"));
        keys.publish(KEY, NEXT_KEY);

        assertThat(decoder.decode(signed(NEXT_KEY, claims("bert").build())).getSubject())
                .isEqualTo("bert");
        assertThat(decoder.decode(token("carl")).getSubject()).isEqualTo("carl");
        assertThat(keys.fetched).hasValue(2);
    }

    @Test
    void many_tokens_with_unknown_keys_cause_few_fetches() {
        decoder.decode(token("anna"));

        for (int i = 0; i < 20; i++) {
            rejects(signed(UNKNOWN_KEY, claims("mallory " + i).build()));
        }

        assertThat(decoder.decode(token("bert")).getSubject()).isEqualTo("bert");
        assertThat(keys.fetched.get()).isLessThanOrEqualTo(3);
    }

    @Test
    void without_any_keys_a_token_is_not_invalid() {
        keys.stop();

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> decoder.decode(token("anna")))
                    .isInstanceOf(JwtException.class)
                    .isNotInstanceOf(BadJwtException.class);
        }
    }

    private void rejects(String token) {
        assertThatThrownBy(() -> decoder.decode(token)).isInstanceOf(BadJwtException.class);
        assertThat(decoder.decodeWithCachedKeys(token)).isNull();
    }

    private String token(String subject) {
        return signed(KEY, claims(subject).build());
    }

    private JWTClaimsSet.Builder claims(String subject) {
        return new JWTClaimsSet.Builder()
                .issuer("winemall")
                .subject(subject)
                .claim("roles", List.of("CUSTOMER"))
                .issueTime(Date.from(clock.instant()))
                .expirationTime(Date.from(clock.instant().plus(LIFETIME)));
    }

    private static String signed(ECKey key, JWTClaimsSet claims) {
        try {
            return new Es256.Signer(key.getKeyID(), key.toPrivateKey()).sign(claims);
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private String signed(JWSHeader.Builder header) throws JOSEException {
        return new Es256.Signer(header.keyID(KEY.getKeyID()).build(), KEY.toPrivateKey())
                .sign(claims("anna").build());
    }

    private String signed(JWSAlgorithm algorithm, JWSSigner signer) throws JOSEException {
        return signed(
                new JWSHeader.Builder(algorithm).keyID(KEY.getKeyID()).build(),
                claims("anna").build(),
                signer);
    }

    private static String signed(JWSHeader header, JWTClaimsSet claims, JWSSigner signer)
            throws JOSEException {
        var token = new SignedJWT(header, claims);
        token.sign(signer);
        return token.serialize();
    }

    /// Replaces the payload and keeps the signature.
    private static String withPayload(String token, String payload) {
        var parts = token.split("\\.", -1);
        return parts[0]
                + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(payload.getBytes(UTF_8))
                + "."
                + parts[2];
    }

    /// Address of a stopped instance of user-service.
    private static URI goneUri() {
        return URI.create("http://127.0.0.1:" + FreePorts.next() + "/keys");
    }

    private static ECKey newKey(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Publishes keys like user-service.
    private static final class KeyServer {

        private final AtomicInteger fetched = new AtomicInteger();
        private final HttpServer server;
        private final URI uri;
        private volatile String document = "";

        private KeyServer(ECKey key) {
            publish(key);
            try {
                server =
                        HttpServer.create(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
            server.createContext(
                    "/keys",
                    exchange -> {
                        fetched.incrementAndGet();
                        var bytes = document.getBytes(UTF_8);
                        exchange.sendResponseHeaders(200, bytes.length);
                        try (var body = exchange.getResponseBody()) {
                            body.write(bytes);
                        }
                    });
            server.start();
            uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/keys");
        }

        private void publish(ECKey... keys) {
            document = new JWKSet(List.<JWK>of(keys)).toPublicJWKSet().toString();
        }

        private void stop() {
            server.stop(0);
        }
    }
}
