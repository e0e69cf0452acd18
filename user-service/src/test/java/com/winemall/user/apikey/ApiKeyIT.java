package com.winemall.user.apikey;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.secret.Sha256;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.tokens.KeyExchange;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class ApiKeyIT {

    private final TestClock clock;
    private final Api api;
    private final JdbcClient jdbc;
    private final String[] admin;

    ApiKeyIT(TestClock clock, Api api, JdbcClient jdbc) {
        this.clock = clock;
        this.api = api;
        this.jdbc = jdbc;
        this.admin = bearer(api.administratorToken());
    }

    @Test
    void a_key_is_shown_once_and_stored_as_a_hash() {
        var created = create(admin, "CELLAR");

        var key = created.text("key");
        assertThat(key).matches(KeyExchange::isKey);
        assertThat(api.get("/api/keys", admin).body())
                .contains(created.text("id"))
                .doesNotContain(key);
        assertThat(
                        jdbc.sql("select api_key::text from api_key where key_hash = ?")
                                .param(Sha256.of(key))
                                .query(String.class)
                                .single())
                .doesNotContain(key);
    }

    @Test
    void the_token_of_a_key_has_its_name_and_only_its_roles() throws ParseException {
        var created = create(admin, "CELLAR");

        var claims =
                SignedJWT.parse(exchange(created.text("key")).text("accessToken"))
                        .getJWTClaimsSet();

        assertThat(claims.getSubject()).isEqualTo(created.text("id"));
        assertThat(claims.getStringClaim("name")).isEqualTo("Till 1 (API)");
        assertThat(claims.getStringListClaim("roles")).containsExactly("CELLAR");
        assertThat(api.get("/api/keys", admin).json().at("/content/0").has("lastUsedAt")).isTrue();
    }

    @Test
    void a_revoked_key_loses_its_tokens_and_gets_no_new_one() {
        var created = create(admin, "CELLAR");
        var token = exchange(created.text("key")).text("accessToken");
        assertThat(api.isRevoked(token)).isFalse();

        assertThat(api.delete("/api/keys/" + created.text("id"), admin).status()).isEqualTo(204);

        assertThat(api.isRevoked(token)).isTrue();
        assertThat(exchange(created.text("key")).body()).isEqualTo("{}");
        assertThat(api.delete("/api/keys/" + UUID.randomUUID(), admin).status()).isEqualTo(404);
    }

    @Test
    void a_key_is_neither_an_administrator_nor_a_customer() {
        var key =
                bearer(
                        exchange(create(admin, "CELLAR", "SUPPORT").text("key"))
                                .text("accessToken"));
        var invitation = Map.of("email", Api.anAddress(), "role", "CELLAR");

        assertThat(api.get("/api/users/" + api.aUser().id(), key).status()).isEqualTo(200);
        assertThat(create(key, "CELLAR").status()).isEqualTo(403);
        assertThat(api.post("/api/staff", invitation, key).status()).isEqualTo(403);
        assertThat(api.get("/api/users/me", key).status()).isEqualTo(403);
        assertThat(create(admin, "ADMIN").status()).isEqualTo(400);
        assertThat(create(admin, "CUSTOMER").status()).isEqualTo(400);
        assertThat(create(admin).status()).isEqualTo(400);
    }

    @Test
    void a_key_with_an_end_stops_then_and_so_does_its_last_token() throws ParseException {
        var end = clock.instant().plus(Duration.ofMinutes(10));
        var created = createUntil(end);
        var token = SignedJWT.parse(exchange(created.text("key")).text("accessToken"));

        assertThat(token.getJWTClaimsSet().getExpirationTime().toInstant())
                .isEqualTo(Instant.parse(created.text("expiresAt")))
                .isBetween(end.minusSeconds(1), end);
        assertThat(token.getJWTClaimsSet().getStringListClaim("roles"))
                .containsExactly("ACCOUNTING");
        assertThat(createUntil(clock.instant()).outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(createUntil(end.plus(Duration.ofDays(4_000))).outcome())
                .isEqualTo("400 INVALID_REQUEST");
        clock.advanceTo(end);
        assertThat(exchange(created.text("key")).body()).isEqualTo("{}");
    }

    private Api.Response createUntil(Instant end) {
        return api.post(
                "/api/keys",
                Map.of("name", "Books", "roles", List.of("ACCOUNTING"), "expiresAt", end),
                admin);
    }

    private Api.Response create(String[] caller, String... roles) {
        return api.post("/api/keys", Map.of("name", "Till 1", "roles", roles), caller);
    }

    private Api.Response exchange(String key) {
        return api.post(
                KeyExchange.PATH,
                new KeyExchange.Request(key),
                ServiceKeys.HEADER,
                TestTokens.SERVICE_KEY);
    }
}
