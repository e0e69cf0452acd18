package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.anAddress;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.signUpOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.web.SecurityLog;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserServiceTest;
import com.winemall.user.WatchedEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class LoginIT {

    private static final int ATTEMPTS = 5;

    private final Api api;
    private final WatchedEncoder encoder;
    private final TestClock clock;
    private final JdbcClient jdbc;

    LoginIT(Api api, WatchedEncoder encoder, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.encoder = encoder;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void the_right_password_gets_a_pair_of_tokens() {
        var email = anAddress();
        api.post("/api/users", signUpOf(email));

        var tokens = api.login(email.toUpperCase(Locale.ROOT), PASSWORD);

        assertThat(tokens.status()).isEqualTo(200);
        assertThat(tokens.json().propertyNames())
                .containsExactlyInAnyOrder("accessToken", "tokenType", "expiresIn", "refreshToken");
        assertThat(tokens.text("tokenType")).isEqualTo("Bearer");
        assertThat(tokens.json().get("expiresIn").asInt()).isEqualTo(900);
        assertThat(tokens.header("Cache-Control")).contains("no-store");
        assertThat(api.get("/api/users/me", bearer(tokens.text("accessToken"))).text("email"))
                .isEqualTo(email);
    }

    @Test
    void a_common_password_opens_no_account_and_replaces_no_password() {
        var user = api.aUser();
        var signUp = Map.of("email", anAddress(), "password", "1234567890", "name", "Anna");
        var change = Map.of("password", "1234567890", "currentPassword", PASSWORD);

        assertThat(api.post("/api/users", signUp).outcome()).isEqualTo("400 PASSWORD_TOO_COMMON");
        assertThat(api.patch("/api/users/me", change, user.bearer()).outcome())
                .isEqualTo("400 PASSWORD_TOO_COMMON");
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void logins_and_rejections_are_logged_without_what_was_typed(CapturedOutput output) {
        var logging = LoggingSystem.get(getClass().getClassLoader());
        logging.setLogLevel(SecurityLog.class.getName(), LogLevel.INFO);

        var user = api.aUser();
        api.login(user.email(), "a mistyped one");
        api.get("/api/staff/" + user.email(), user.bearer());
        api.logout(user.refreshToken());
        logging.setLogLevel(SecurityLog.class.getName(), null);

        var who = " customerId=" + user.id() + " clientIp=127.0.0.1";
        assertThat(output.getOut().replace("\"", ""))
                .containsSubsequence(
                        "user logged in" + who,
                        "wrong password" + who,
                        "call=POST /api/auth/login code=BAD_CREDENTIALS",
                        "request rejected" + who + " call=GET /api/staff/** code=FORBIDDEN",
                        "login ended" + who)
                .doesNotContain(
                        user.email(),
                        PASSWORD,
                        "a mistyped one",
                        user.accessToken(),
                        user.refreshToken());
    }

    @Test
    void a_blocked_user_is_logged_out_and_stays_out_until_the_block_is_lifted() {
        var user = api.aUser();
        var staff = bearer(api.administratorToken());
        var path = "/api/users/" + user.id();

        api.put(path + "/block", Map.of("reason", "Resells wine"), staff);

        assertThat(api.isRevoked(user.accessToken())).isTrue();
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
        assertThat(api.login(user.email(), "wrong").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.deleteAccount(user).outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
        assertThat(api.get(path + "/record", staff).json().at("/block/reason").asString())
                .isEqualTo("Resells wine");

        api.delete(path + "/block", staff);

        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.isRevoked(api.login(user.email(), PASSWORD).text("accessToken"))).isFalse();
    }

    @Test
    void only_staff_block_only_customers_and_only_with_a_reason() {
        var staff = bearer(api.administratorToken());
        var path = "/api/users/" + api.get("/api/users/me", staff).text("id") + "/block";
        var body = Map.of("reason", "A quarrel");

        assertThat(api.put(path, body, api.aUser().bearer()).outcome()).isEqualTo("403 FORBIDDEN");
        assertThat(api.put(path, body, staff).outcome()).isEqualTo("409 ACCOUNT_OF_STAFF");
        assertThat(api.put(path, Map.of("reason", " "), staff).status()).isEqualTo(400);
    }

    @Test
    void an_unknown_address_and_a_wrong_password_get_the_same_response_and_cost_two_hashes() {
        var user = api.aUser();
        var unknown = anAddress();

        int hashesForUser =
                encoder.hashesOf(() -> {
                    var response = api.login(user.email(), "wrong password");
                    assertThat(response.outcome()).isEqualTo("401 BAD_CREDENTIALS");
                });
        int hashesForUnknown =
                encoder.hashesOf(() -> {
                    var response = api.login(unknown, "wrong password");
                    assertThat(response.outcome()).isEqualTo("401 BAD_CREDENTIALS");
                });

        assertThat(hashesForUnknown).isEqualTo(hashesForUser).isEqualTo(2);
        assertThat(api.login(unknown, "wrong password").body())
                .isEqualTo(api.login(user.email(), "wrong password").body());
    }

    @Test
    void another_spelling_of_the_domain_gets_no_further_guesses() {
        var user = api.aUser();
        var withSoftHyphen = user.email().replace("@", "@\u00ad");
        assertThat(api.login(withSoftHyphen, PASSWORD).status()).isEqualTo(200);

        for (int i = 0; i < ATTEMPTS; i++) {
            api.login(user.email(), "wrong " + i);
        }

        assertThat(api.login(withSoftHyphen, PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
    }

    @Test
    void after_five_wrong_passwords_even_the_right_one_has_to_wait() {
        var user = api.aUser();
        for (int i = 0; i < ATTEMPTS; i++) {
            assertThat(api.login(user.email(), "wrong " + i).outcome())
                    .isEqualTo("401 BAD_CREDENTIALS");
        }

        int hashes =
                encoder.hashesOf(() -> {
                    var locked = api.login(user.email().toLowerCase(Locale.ROOT), PASSWORD);
                    assertThat(locked.outcome()).isEqualTo("429 LOGIN_LOCKED");
                    assertThat(locked.header("Retry-After")).isEqualTo("30");
                });

        assertThat(hashes).as("no hash is computed").isZero();
        assertThat(api.get("/api/users/me", user.bearer()).status())
                .as("existing logins go on")
                .isEqualTo(200);
    }

    @Test
    void each_further_wrong_password_doubles_the_wait_up_to_fifteen_minutes() {
        var user = api.aUser();
        lock(user.email());
        clock.advance(Duration.ofSeconds(29));
        assertThat(api.login(user.email(), PASSWORD).header("Retry-After")).isEqualTo("1");
        clock.advance(Duration.ofSeconds(1));

        for (int wait : List.of(60, 120, 240, 480, 900, 900)) {
            assertThat(api.login(user.email(), "wrong").outcome()).isEqualTo("401 BAD_CREDENTIALS");
            var rejected = api.login(user.email(), PASSWORD);
            assertThat(rejected.outcome()).isEqualTo("429 LOGIN_LOCKED");
            assertThat(rejected.header("Retry-After")).isEqualTo("" + wait);
            clock.advance(Duration.ofSeconds(wait));
        }
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void an_attacker_elsewhere_does_not_lock_the_owner_out() {
        var user = api.aUser();
        for (int i = 0; i < ATTEMPTS; i++) {
            api.login(user.email(), "wrong", from("2001:db8:0:1::" + i));
        }

        assertThat(api.login(user.email(), PASSWORD, from("2001:db8:0:1::ffff")).outcome())
                .as("another address of the attacker's network")
                .isEqualTo("429 LOGIN_LOCKED");
        assertThat(api.login(user.email(), PASSWORD, from("2001:db8:0:2::1")).status())
                .isEqualTo(200);
        assertThat(api.login(user.email(), PASSWORD, from("198.51.100.1")).status()).isEqualTo(200);
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void the_right_password_resets_the_count() {
        var user = api.confirmed(api.aUser());

        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < ATTEMPTS - 1; i++) {
                api.login(user.email(), "wrong");
            }
            assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
        }
    }

    @Test
    void an_unknown_address_is_slowed_down_like_any_other() {
        var unknown = anAddress();

        lock(unknown);

        assertThat(api.login(unknown, "wrong").outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(api.login("no address at all", "wrong").outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void concurrent_attempts_get_no_more_responses_than_sequential_ones() {
        var user = api.aUser();

        var responses = AtOnce.run(24, number -> api.login(user.email(), "wrong " + number));

        var outcomes = responses.stream().map(Api.Response::outcome).toList();
        assertThat(Collections.frequency(outcomes, "401 BAD_CREDENTIALS")).isEqualTo(ATTEMPTS);
        assertThat(Collections.frequency(outcomes, "429 LOGIN_LOCKED")).isEqualTo(24 - ATTEMPTS);
    }

    @Test
    void an_attempt_in_flight_when_the_wait_begins_is_rejected() {
        var user = api.aUser();
        encoder.interrupt(() -> lock(user.email()));

        var right = api.login(user.email(), PASSWORD);

        assertThat(right.outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(right.header("Retry-After")).isEqualTo("30");
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
    }

    @Test
    void one_user_may_log_in_from_many_places_at_once() {
        var user = api.aUser();

        var responses = AtOnce.run(16, _ -> api.login(user.email(), PASSWORD));

        assertThat(responses).extracting(Api.Response::status).containsOnly(200);
        assertThat(responses.stream().map(response -> response.text("refreshToken")).distinct())
                .hasSize(16);
    }

    @Test
    void a_password_changed_while_it_was_compared_is_rejected() {
        var user = api.aUser();
        encoder.interrupt(() ->
                api.patch(
                        "/api/users/me",
                        Map.of("password", "a new password", "currentPassword", PASSWORD),
                        user.bearer()));

        var late = api.login(user.email(), PASSWORD);

        assertThat(late.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), "a new password").status()).isEqualTo(200);
    }

    @Test
    void a_user_who_was_deleted_while_the_password_was_compared_is_rejected() {
        var user = api.aUser();
        encoder.interrupt(() -> api.deleteAccount(user));

        var late = api.login(user.email(), PASSWORD);

        assertThat(late.outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void text_typed_into_the_address_field_is_not_stored() {
        api.login("my-password-in-the-wrong-field", "wrong");

        assertThat(
                        jdbc.sql("select row_to_json(g)::text from password_guess g")
                                .query(String.class)
                                .list())
                .isNotEmpty()
                .noneMatch(row -> row.contains("my-password"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "email | {`password`:`x`}",
                "email | {`email`:``,`password`:`x`}",
                "password | {`email`:`a@b.kr`}",
                "password | {`email`:`a@b.kr`,`password`:``}",
                "password | {`email`:`a@b.kr`,`password`:[]}",
                "body | {"
            })
    void invalid_login_requests_are_rejected(String field, String body) {
        var response = api.post("/api/auth/login", body.replace('`', '"'));

        assertThat(response.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(response.json().at("/errors/0/field").asString()).isEqualTo(field);
    }

    @Test
    void unusual_login_requests_cause_no_internal_error() {
        var email = anAddress();
        api.post("/api/users", signUpOf(email));

        var unknownField =
                api.post(
                        "/api/auth/login",
                        Map.of("email", email, "password", PASSWORD, "remember", true));
        var injection = api.login("' or '1'='1' --", "' or '1'='1");
        var controls = api.login("a\u0000b\ud83c", "\u0000\ud83c");
        var longest = api.login("x".repeat(255), PASSWORD);
        var none = api.send("POST", "/api/auth/login", BodyPublishers.noBody());
        var huge = api.login(email, "x".repeat(300_000));

        assertThat(unknownField.status()).isEqualTo(200);
        assertThat(injection.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(controls.status()).isIn(400, 401);
        assertThat(longest.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(none.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(huge.outcome()).isEqualTo("413 PAYLOAD_TOO_LARGE");
    }

    @Test
    void an_expired_access_token_in_the_request_is_ignored() {
        var user = api.aUser();

        var responses =
                Stream.of("login", "refresh", "logout")
                        .map(call ->
                                api.post(
                                        "/api/auth/" + call,
                                        Map.of(
                                                "email",
                                                user.email(),
                                                "password",
                                                PASSWORD,
                                                "refreshToken",
                                                user.refreshToken()),
                                        bearer("worn.out.token")));

        assertThat(responses).extracting(Api.Response::status).containsExactly(200, 200, 204);
    }

    private static String[] from(String address) {
        return new String[] {"X-Forwarded-For", address};
    }

    private void lock(String email) {
        for (int i = 0; i < ATTEMPTS; i++) {
            assertThat(api.login(email, "wrong").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        }
    }
}
