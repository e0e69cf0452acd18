package com.winemall.user.twofactor;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.Providers;
import com.winemall.test.TestClock;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.Api.Response;
import com.winemall.user.Device;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.secret.ServiceSecret;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.AccountRecovery;
import com.winemall.user.twofactor.TwoFactorService.TwoFactorSettings;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.support.TransactionOperations;

@UserServiceTest
class TwoFactorIT {

    private static final String MY_TWO_FACTOR = "/api/users/me/two-factor";
    private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private final Api api;
    private final TestClock clock;
    private final UserRepository users;
    private final JdbcClient jdbc;
    private final LoginAttemptLimiter attempts;
    private final ServiceSecret secret;
    private final TransactionOperations transaction;

    TwoFactorIT(
            Api api,
            TestClock clock,
            UserRepository users,
            JdbcClient jdbc,
            LoginAttemptLimiter attempts,
            ServiceSecret secret,
            TransactionOperations transaction) {
        this.api = api;
        this.clock = clock;
        this.users = users;
        this.jdbc = jdbc;
        this.attempts = attempts;
        this.secret = secret;
        this.transaction = transaction;
    }

    @Test
    void the_app_shows_the_shops_name() {
        var enrolment =
                api.post(
                        MY_TWO_FACTOR,
                        Map.of("password", PASSWORD),
                        api.confirmed(api.aUser()).bearer());

        assertThat(enrolment.json().path("uri").asString()).endsWith("&issuer=Test%20Cellar");
    }

    @Test
    void a_login_needs_a_code_after_the_right_password_and_each_code_counts_once() {
        var user = api.aUser();
        var key = enrol(user);
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
        var recoveryCode = confirm(user, key).json().at("/recoveryCodes/0").asString();
        var used = code(key);

        assertThat(api.login(user.email(), "wrong").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 CODE_REQUIRED");
        assertThat(login(user, used).outcome()).isEqualTo("401 WRONG_TWO_FACTOR_CODE");
        clock.advance(Duration.ofSeconds(30));
        assertThat(login(user, code(key)).status()).isEqualTo(200);
        assertThat(login(user, code(key)).outcome()).isEqualTo("401 WRONG_TWO_FACTOR_CODE");
        assertThat(login(user, recoveryCode.toUpperCase(Locale.ROOT)).status()).isEqualTo(200);
        assertThat(login(user, recoveryCode).outcome()).isEqualTo("401 WRONG_TWO_FACTOR_CODE");
        clock.advance(Duration.ofSeconds(30));
        var browser = Map.of("email", user.email(), "password", PASSWORD, "code", " " + code(key));
        assertThat(api.post("/api/session", browser).status()).isEqualTo(204);
    }

    @Test
    void wrong_codes_slow_down_like_wrong_passwords() {
        var user = api.aUser();
        var key = enrol(user);
        confirm(user, key);
        clock.advance(Duration.ofSeconds(30));

        for (int i = 0; i < 5; i++) {
            assertThat(login(user, "000000").outcome()).isEqualTo("401 WRONG_TWO_FACTOR_CODE");
        }

        assertThat(login(user, code(key)).outcome()).isEqualTo("429 LOGIN_LOCKED");
        clock.advance(Duration.ofSeconds(30));
        assertThat(login(user, code(key)).status()).isEqualTo(200);
    }

    @Test
    void users_remove_it_with_a_code_and_administrators_without() {
        var user = api.aUser();
        var other = api.aUser();
        var key = enrol(user);
        confirm(user, key);
        confirm(other, enrol(other));
        clock.advance(Duration.ofSeconds(30));

        assertThat(remove(user, "000000").outcome()).isEqualTo("401 WRONG_TWO_FACTOR_CODE");
        assertThat(api.post(MY_TWO_FACTOR, Map.of("password", PASSWORD), user.bearer()).outcome())
                .isEqualTo("409 TWO_FACTOR_ON");
        assertThat(api.get(MY_TWO_FACTOR, user.bearer()).body()).isEqualTo("{\"on\":true}");
        assertThat(remove(user, code(key)).status()).isEqualTo(204);
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);

        var path = "/api/staff/" + other.id() + "/two-factor";
        assertThat(api.delete(path, user.bearer()).outcome()).isEqualTo("403 FORBIDDEN");
        assertThat(api.delete(path, bearer(api.administratorToken())).status()).isEqualTo(204);
        assertThat(api.delete(path, bearer(api.administratorToken())).outcome())
                .isEqualTo("404 NOT_FOUND");
        assertThat(api.isRevoked(other.accessToken())).isTrue();
        assertThat(api.isRevoked(user.accessToken())).isFalse();
        assertThat(api.login(other.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void it_needs_a_confirmed_address() {
        var response = api.post(MY_TWO_FACTOR, Map.of("password", PASSWORD), api.aUser().bearer());

        assertThat(response.outcome()).isEqualTo("403 EMAIL_NOT_CONFIRMED");
    }

    @Test
    void setting_it_up_ends_the_other_logins() {
        var user = api.aUser();
        var other = api.login(user.email(), PASSWORD);

        confirm(user, enrol(user));

        assertThat(api.isRevoked(other.text("accessToken"))).isTrue();
        assertThat(api.refresh(other.text("refreshToken")).status()).isEqualTo(401);
        assertThat(api.isRevoked(user.accessToken())).isFalse();
        assertThat(api.refresh(user.refreshToken()).status()).isEqualTo(200);
    }

    @Test
    void administrators_cannot_remove_their_own_without_a_code() {
        var administrator = bearer(api.administratorToken());
        var id = api.get("/api/users/me", administrator).text("id");

        var response = api.delete("/api/staff/" + id + "/two-factor", administrator);

        assertThat(response.outcome()).isEqualTo("403 FORBIDDEN");
    }

    @Test
    void the_first_administrator_can_set_it_up_without_an_email() {
        var response =
                api.post(
                        MY_TWO_FACTOR,
                        Map.of("password", "winemall-admin"),
                        bearer(api.administratorToken()));

        assertThat(response.status()).isEqualTo(201);
    }

    @Test
    void in_a_real_shop_staff_have_their_role_only_while_they_have_it(
            @Autowired AccountRecovery recovery,
            @Autowired SecurityChangePublisher securityChanges,
            @Autowired PasskeyRepository passkeys,
            @Autowired SessionRepository sessions) {
        var strict = factorsOf(new MockEnvironment(), false);
        var demo = new MockEnvironment().withProperty(Providers.PAYMENTS, "SIMULATOR");
        var account = api.aUser();
        jdbc.sql("update user_account set role = 'SUPPORT' where id = :id")
                .param("id", UUID.fromString(account.id()))
                .update();
        var user = users.findOneById(UUID.fromString(account.id())).orElseThrow();

        assertThat(factorsOf(demo, false).roleOf(user)).isEqualTo(Role.SUPPORT);
        assertThat(factorsOf(demo, true).roleOf(user)).isEqualTo(Role.CUSTOMER);
        assertThat(strict.roleOf(user)).isEqualTo(Role.CUSTOMER);
        confirm(account, enrol(account));
        assertThat(strict.roleOf(user)).isEqualTo(Role.SUPPORT);
        assertThat(api.get("/api/staff?size=100", bearer(api.administratorToken())).body())
                .contains("\"twoFactor\":true");
        new TwoFactorChangeHandler(
                        recovery, securityChanges, passkeys, users, sessions, transaction, strict)
                .remove(user.id(), user.id());
        assertThat(api.isRevoked(account.accessToken())).isTrue();
    }

    @Test
    void a_passkey_replaces_the_code_only_if_a_code_was_shown_for_it() {
        var user = api.confirmed(api.aUser());
        var password = Map.of("password", PASSWORD);
        var device = new Device();
        assertThat(device.addTo(api, user.bearer(), password).outcome()).isEqualTo("201");
        var started = api.post("/api/users/me/passkeys/challenge", password, user.bearer());

        var code = confirm(user, enrol(user)).json().at("/recoveryCodes/0").asString();

        assertThat(device.logIn(api).outcome()).isEqualTo("401 PASSKEY_UNKNOWN");
        assertThat(
                        api.post("/api/users/me/passkeys", device.create(started), user.bearer())
                                .outcome())
                .isEqualTo("401 PASSKEY_REJECTED");
        assertThat(device.addTo(api, user.bearer(), password).outcome())
                .isEqualTo("401 CODE_REQUIRED");
        device.addTo(api, user.bearer(), Map.of("password", PASSWORD, "code", code));
        assertThat(device.logIn(api).outcome()).isEqualTo("204");

        api.delete("/api/staff/" + user.id() + "/two-factor", bearer(api.administratorToken()));

        assertThat(device.logIn(api).outcome())
                .as("the passkey may be on the lost phone")
                .isEqualTo("401 PASSKEY_UNKNOWN");
    }

    @Test
    void an_emailed_link_does_not_bypass_two_factor_authentication() {
        var user = api.aUser();
        confirm(user, enrol(user));

        try (var links = new UserEvents(jdbc)) {
            api.post("/api/auth/login-links", Map.of("email", user.email()));
            var token = links.tokens(user.id()).getLast();

            assertThat(api.post("/api/session/login-link", Map.of("token", token)).outcome())
                    .isEqualTo("400 INVALID_LINK");
            assertThat(
                            api.put(
                                            "/api/auth/password-resets",
                                            Map.of("token", token, "password", PASSWORD))
                                    .outcome())
                    .isEqualTo("200");
            assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 CODE_REQUIRED");
        }
    }

    private TwoFactorService factorsOf(MockEnvironment shop, boolean requiredForStaff) {
        var settings = new TwoFactorSettings(requiredForStaff);
        return new TwoFactorService(jdbc, attempts, secret, settings, shop, transaction, clock);
    }

    private byte[] enrol(Account user) {
        api.confirmed(user);
        var response = api.post(MY_TWO_FACTOR, Map.of("password", PASSWORD), user.bearer());
        assertThat(response.status()).isEqualTo(201);
        var digits =
                response.text("secret")
                        .chars()
                        .mapToObj(letter -> "" + Character.forDigit(BASE_32.indexOf(letter), 32))
                        .collect(Collectors.joining());
        var bytes = new BigInteger(digits, 32).toByteArray();
        var key = new byte[20];
        int length = Math.min(bytes.length, key.length);
        System.arraycopy(
                Arrays.copyOfRange(bytes, bytes.length - length, bytes.length),
                0,
                key,
                key.length - length,
                length);
        return key;
    }

    private Response confirm(Account user, byte[] key) {
        var response =
                api.post(MY_TWO_FACTOR + "/confirmation", Map.of("code", code(key)), user.bearer());
        assertThat(response.status()).isEqualTo(200);
        return response;
    }

    private Response remove(Account user, String code) {
        var body = json(Map.of("password", PASSWORD, "code", code));
        return api.send("DELETE", MY_TWO_FACTOR, body, user.bearer());
    }

    private Response login(Account user, String code) {
        return api.post(
                "/api/auth/login",
                Map.of("email", user.email(), "password", PASSWORD, "code", code));
    }

    /// What the user's app shows now.
    private String code(byte[] key) {
        return Totp.code(key, clock.instant().getEpochSecond() / 30);
    }
}
