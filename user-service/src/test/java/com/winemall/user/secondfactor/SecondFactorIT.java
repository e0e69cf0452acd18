package com.winemall.user.secondfactor;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.Api.Answer;
import com.winemall.user.UserServiceTest;
import com.winemall.user.member.Members;
import com.winemall.user.password.LoginAttempts;
import com.winemall.user.secondfactor.SecondFactors.SecondFactorSettings;
import com.winemall.user.secret.ServiceSecret;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@UserServiceTest
class SecondFactorIT {

    private static final String OWN = "/api/users/me/second-factor";
    private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private final Api api;
    private final TestClock clock;
    private final Members members;
    private final JdbcClient jdbc;
    private final LoginAttempts attempts;
    private final ServiceSecret secret;
    private final TransactionOperations transaction;

    SecondFactorIT(
            Api api,
            TestClock clock,
            Members members,
            JdbcClient jdbc,
            LoginAttempts attempts,
            ServiceSecret secret,
            TransactionOperations transaction) {
        this.api = api;
        this.clock = clock;
        this.members = members;
        this.jdbc = jdbc;
        this.attempts = attempts;
        this.secret = secret;
        this.transaction = transaction;
    }

    @Test
    void the_app_shows_the_shops_name() {
        var enrolment = api.post(OWN, Map.of("password", PASSWORD), api.aMember().bearer());

        assertThat(enrolment.json().path("uri").asString()).endsWith("&issuer=Test%20Cellar");
    }

    @Test
    void a_login_needs_a_code_after_the_right_password_and_each_code_counts_once() {
        var member = api.aMember();
        var key = enrol(member);
        assertThat(api.login(member.email(), PASSWORD).status()).isEqualTo(200);
        var recoveryCode = confirm(member, key).json().at("/recoveryCodes/0").asString();
        var used = code(key);

        assertThat(api.login(member.email(), "wrong").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(member.email(), PASSWORD).outcome()).isEqualTo("401 CODE_REQUIRED");
        assertThat(login(member, used).outcome()).isEqualTo("401 WRONG_SECOND_FACTOR");
        clock.advance(Duration.ofSeconds(30));
        assertThat(login(member, code(key)).status()).isEqualTo(200);
        assertThat(login(member, code(key)).outcome()).isEqualTo("401 WRONG_SECOND_FACTOR");
        assertThat(login(member, recoveryCode.toUpperCase(Locale.ROOT)).status()).isEqualTo(200);
        assertThat(login(member, recoveryCode).outcome()).isEqualTo("401 WRONG_SECOND_FACTOR");
        clock.advance(Duration.ofSeconds(30));
        var browser =
                Map.of("email", member.email(), "password", PASSWORD, "code", " " + code(key));
        assertThat(api.post("/api/session", browser).status()).isEqualTo(204);
    }

    @Test
    void wrong_codes_slow_down_like_wrong_passwords() {
        var member = api.aMember();
        var key = enrol(member);
        confirm(member, key);
        clock.advance(Duration.ofSeconds(30));

        for (int i = 0; i < 5; i++) {
            assertThat(login(member, "000000").outcome()).isEqualTo("401 WRONG_SECOND_FACTOR");
        }

        assertThat(login(member, code(key)).outcome()).isEqualTo("429 LOGIN_LOCKED");
        clock.advance(Duration.ofSeconds(30));
        assertThat(login(member, code(key)).status()).isEqualTo(200);
    }

    @Test
    void members_remove_it_with_a_code_and_administrators_without() {
        var member = api.aMember();
        var other = api.aMember();
        var key = enrol(member);
        confirm(member, key);
        confirm(other, enrol(other));
        clock.advance(Duration.ofSeconds(30));

        assertThat(remove(member, "000000").outcome()).isEqualTo("401 WRONG_SECOND_FACTOR");
        assertThat(api.post(OWN, Map.of("password", PASSWORD), member.bearer()).outcome())
                .isEqualTo("409 SECOND_FACTOR_ON");
        assertThat(api.get(OWN, member.bearer()).body()).isEqualTo("{\"on\":true}");
        assertThat(remove(member, code(key)).status()).isEqualTo(204);
        assertThat(api.login(member.email(), PASSWORD).status()).isEqualTo(200);

        var path = "/api/staff/" + other.id() + "/second-factor";
        assertThat(api.delete(path, member.bearer()).outcome()).isEqualTo("403 FORBIDDEN");
        assertThat(api.delete(path, bearer(api.administratorToken())).status()).isEqualTo(204);
        assertThat(api.delete(path, bearer(api.administratorToken())).outcome())
                .isEqualTo("404 NOT_FOUND");
        assertThat(api.login(other.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void where_staff_need_it_they_are_customers_until_they_have_it() {
        var strict =
                new SecondFactors(
                        jdbc, attempts, secret, new SecondFactorSettings(true), transaction, clock);
        var account = api.aMember();
        jdbc.sql("update member set role = 'SUPPORT' where id = :id")
                .param("id", UUID.fromString(account.id()))
                .update();
        var member = members.findOneById(UUID.fromString(account.id())).orElseThrow();

        assertThat(strict.roleOf(member)).isEqualTo(Role.CUSTOMER);
        confirm(account, enrol(account));
        assertThat(strict.roleOf(member)).isEqualTo(Role.SUPPORT);
    }

    private byte[] enrol(Account member) {
        var answer = api.post(OWN, Map.of("password", PASSWORD), member.bearer());
        assertThat(answer.status()).isEqualTo(201);
        var digits =
                answer.text("secret")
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

    private Answer confirm(Account member, byte[] key) {
        var answer = api.post(OWN + "/confirmation", Map.of("code", code(key)), member.bearer());
        assertThat(answer.status()).isEqualTo(200);
        return answer;
    }

    private Answer remove(Account member, String code) {
        var body = json(Map.of("password", PASSWORD, "code", code));
        return api.send("DELETE", OWN, body, member.bearer());
    }

    private Answer login(Account member, String code) {
        return api.post(
                "/api/auth/login",
                Map.of("email", member.email(), "password", PASSWORD, "code", code));
    }

    /// What the member's app shows now.
    private String code(byte[] key) {
        return Totp.code(key, clock.instant().getEpochSecond() / 30);
    }
}
