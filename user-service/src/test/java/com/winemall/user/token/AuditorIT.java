package com.winemall.user.token;

import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.clients.api.user.AuditorApi.Credentials;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import com.winemall.user.token.AuditorController.AuditorSettings;
import java.text.ParseException;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

/// Tokens for the scheduled audit.
@UserServiceTest
class AuditorIT {

    private static final String SECRET = "this-auditor-is-for-the-local-mall-only";

    private final Api api;
    private final AccessTokenIssuer tokens;
    private final TestClock clock;

    AuditorIT(Api api, AccessTokenIssuer tokens, TestClock clock) {
        this.api = api;
        this.tokens = tokens;
        this.clock = clock;
    }

    @Test
    void the_secret_gets_a_token_that_only_reads_audits_for_ten_minutes() throws ParseException {
        var response = api.post("/auditor/token", Map.of("secret", SECRET));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text("tokenType")).isEqualTo("Bearer");
        assertThat(response.json().get("expiresIn").asInt()).isEqualTo(600);
        var token = response.text("accessToken");
        var claims = SignedJWT.parse(token).getJWTClaimsSet();
        assertThat(claims.getStringListClaim("roles")).containsExactly("AUDITOR");
        assertThat(claims.getExpirationTime())
                .isEqualTo(Date.from(clock.instant().plus(Duration.ofMinutes(10))));
        assertThat(api.get("/audit/checks", bearer(token)).status()).isEqualTo(200);
        assertThat(api.post("/local/users", Map.of("count", 1), bearer(token)).outcome())
                .isEqualTo("403 FORBIDDEN");
    }

    @Test
    void a_wrong_secret_gets_no_token() {
        for (var secret : List.of("", "x", SECRET + " ", SECRET.toUpperCase(Locale.ROOT))) {
            assertThat(api.post("/auditor/token", Map.of("secret", secret)).outcome())
                    .isEqualTo("401 BAD_CREDENTIALS");
        }
        for (var body : List.of("", "{}", "{\"secret\":null}", "[]")) {
            assertThat(api.post("/auditor/token", body).outcome()).isEqualTo("400 INVALID_REQUEST");
        }
        assertThat(api.get("/auditor/token").status()).isNotEqualTo(200);
    }

    @Test
    void customers_do_not_read_audits() {
        assertThat(api.get("/audit/checks", api.aUser().bearer()).outcome())
                .isEqualTo("403 FORBIDDEN");
    }

    @Test
    void without_a_configured_secret_no_token_is_issued() {
        for (var secret : List.of("", SECRET)) {
            assertThatThrownBy(() -> auditor(null).token(new Credentials(new Secret(secret))))
                    .isInstanceOf(ProblemException.class);
        }
    }

    @Test
    void a_well_known_or_short_secret_is_rejected() {
        for (var secret : List.of(SECRET, "short", " ")) {
            assertThatThrownBy(() -> auditor(new Secret(secret)))
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageStartingWith("winemall.auditor.secret ");
        }
    }

    private AuditorController auditor(Secret secret) {
        return new AuditorController(new AuditorSettings(secret), tokens, new MockEnvironment());
    }
}
