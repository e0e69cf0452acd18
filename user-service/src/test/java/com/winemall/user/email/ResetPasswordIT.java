package com.winemall.user.email;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.StoredText;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class ResetPasswordIT {

    private static final String NEW_PASSWORD = "a new password altogether";

    private final Api api;
    private final TestClock clock;
    private final UserEvents events;

    ResetPasswordIT(Api api, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.clock = clock;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void the_link_of_the_email_sets_a_new_password_and_ends_all_logins() {
        var user = api.aUser();
        for (int i = 0; i < 5; i++) {
            api.login(user.email(), "forgotten");
        }
        var token = requestLink(user);

        var reset = reset(token, NEW_PASSWORD);

        assertThat(reset.status()).isEqualTo(200);
        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), NEW_PASSWORD).status())
                .as("the wait after wrong passwords is over")
                .isEqualTo(200);
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(reset(token, "yet another password").outcome()).isEqualTo("400 INVALID_LINK");
    }

    @Test
    void an_unknown_address_gets_the_same_response_and_no_email(@Autowired JdbcClient jdbc) {
        var address = Api.anAddress();

        var known = api.post("/api/auth/password-resets", Map.of("email", api.aUser().email()));
        var unknown = api.post("/api/auth/password-resets", Map.of("email", address));

        assertThat(known.status()).isEqualTo(202);
        assertThat(unknown.status()).isEqualTo(202);
        assertThat(unknown.body()).isEqualTo(known.body());
        assertThat(StoredText.tablesWith(address, jdbc)).as("no link is stored").isEmpty();
    }

    @Test
    void a_link_expires_after_an_hour_and_a_short_password_is_rejected() {
        var user = api.aUser();
        var token = requestLink(user);

        assertThat(reset(token, "short").outcome()).isEqualTo("400 INVALID_REQUEST");
        clock.advance(Duration.ofHours(1));
        assertThat(reset(token, NEW_PASSWORD).outcome()).isEqualTo("400 INVALID_LINK");

        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void of_many_uses_at_once_one_succeeds() {
        var token = requestLink(api.aUser());

        var responses = AtOnce.run(6, number -> reset(token, NEW_PASSWORD + number));

        assertThat(responses.stream().map(Api.Response::outcome))
                .containsOnlyOnce("200")
                .containsOnly("200", "400 INVALID_LINK");
    }

    @Test
    void a_link_to_confirm_an_address_does_not_reset_a_password() {
        var user = api.aUser();

        assertThat(reset(events.tokens(user.id()).getFirst(), NEW_PASSWORD).outcome())
                .isEqualTo("400 INVALID_LINK");
    }

    @Test
    void a_reset_confirms_the_address() {
        var user = api.aUser();
        var token = requestLink(user);
        assertThat(isConfirmed(user, PASSWORD)).isFalse();

        reset(token, NEW_PASSWORD);

        assertThat(isConfirmed(user, NEW_PASSWORD)).isTrue();
    }

    @Test
    void a_reset_works_but_does_not_confirm_a_second_account_of_a_mailbox() {
        var owner = api.aUser();
        reset(requestLink(owner), NEW_PASSWORD);
        var tagged = api.aUser(owner.email().replace("@", "+2@"));

        var reset = reset(requestLink(tagged), NEW_PASSWORD);

        assertThat(reset.status()).isEqualTo(200);
        assertThat(isConfirmed(tagged, NEW_PASSWORD)).isFalse();
    }

    private boolean isConfirmed(Api.Account user, String password) {
        var token = api.login(user.email(), password).text("accessToken");
        return api.get("/api/users/me", Api.bearer(token)).json().get("emailConfirmed").asBoolean();
    }

    private String requestLink(Api.Account user) {
        api.post(
                "/api/auth/password-resets",
                Map.of("email", user.email().toUpperCase(Locale.ROOT)));
        return events.tokens(user.id()).getLast();
    }

    private Api.Response reset(String token, String password) {
        return api.send(
                "PUT",
                "/api/auth/password-resets",
                Api.json(Map.of("token", token, "password", password)));
    }
}
