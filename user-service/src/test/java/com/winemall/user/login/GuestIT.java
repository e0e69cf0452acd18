package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.Device;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The threat model of guest checkout in `docs/operations/security.md`.
@UserServiceTest
class GuestIT {

    private static final String INVALID = "400 INVALID_LINK";

    private final Api api;
    private final FakeProviders providers;
    private final TestClock clock;
    private final UserEvents events;
    private final Browser owner;
    private final Browser stranger;
    private final String email = Api.anAddress();

    GuestIT(Api api, FakeProviders providers, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.providers = providers;
        this.clock = clock;
        this.events = new UserEvents(jdbc);
        this.owner = new Browser(api);
        this.stranger = new Browser(api);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void a_guest_is_logged_in_but_neither_confirmed_nor_an_adult() {
        assertThat(owner.signUpAsGuest(email).outcome()).isEqualTo("204");

        assertThat(owner.refresh().outcome()).isEqualTo("204");
        assertThat(owner.me().body())
                .contains("\"emailConfirmed\":false", "\"adult\":false", "\"passwordless\":true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"guest", "imported"})
    void a_customer_without_a_password_returns_by_link_again_and_again(String kind) {
        createAccount(kind);

        for (int visit = 0; visit < 2; visit++) {
            var device = new Browser(api);
            assertThat(device.logInWithLink(requestLink()).outcome()).isEqualTo("204");
            assertThat(api.isRevoked(device.cookies.get("access"))).isFalse();
            assertThat(device.me().body())
                    .contains(id(), "\"emailConfirmed\":true", "\"adult\":false")
                    .doesNotContain("unclaimed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"guest", "imported", "password", "provider", "staff"})
    void typing_the_address_of_an_account_shows_and_changes_nothing(String kind) {
        createAccount(kind);
        var before = api.profileOf(email);

        var response = stranger.signUpAsGuest(email.toUpperCase(Locale.ROOT));

        assertThat(response.outcome()).isEqualTo("409 EMAIL_TAKEN");
        assertThat(response.text("detail")).isEqualTo("Log in, or use another address");
        assertThat(response.body()).doesNotContain(id(), "unclaimed");
        assertThat(stranger.cookies).isEmpty();
        assertThat(api.profileOf(email)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "provider", "staff"})
    void staff_and_accounts_with_another_credential_get_only_a_reset_link(String kind) {
        createAccount(kind);

        var token = requestLink();

        assertThat(owner.logInWithLink(token).outcome()).isEqualTo(INVALID);
        assertThat(resetPassword(token)).isEqualTo("204");
    }

    @Test
    void a_link_request_does_not_reveal_whether_the_account_exists() {
        var unknown = api.post("/api/auth/login-links", Map.of("email", email));
        owner.signUpAsGuest(email);
        var known = api.post("/api/auth/login-links", Map.of("email", email));

        assertThat(unknown.status()).isEqualTo(known.status()).isEqualTo(202);
        assertThat(unknown.body()).isEqualTo(known.body());
        assertThat(owner.refresh().outcome()).isEqualTo("204");
    }

    @Test
    void a_stranger_loses_all_tokens_when_the_owner_uses_a_link() {
        stranger.signUpAsGuest(email);
        var firstToken = stranger.cookies.get("access");
        stranger.refresh();

        owner.logInWithLink(lastLink());

        assertThat(api.isRevoked(firstToken)).isTrue();
        assertLoggedOut(stranger);
        assertThat(owner.refresh().outcome()).isEqualTo("204");
    }

    @Test
    void a_stranger_loses_all_tokens_when_the_owner_registers_later() {
        stranger.signUpAsGuest(email);
        var loginLink = lastLink();
        assertThat(api.post("/api/users", Api.signUpOf(email)).outcome())
                .isEqualTo("409 EMAIL_TAKEN");

        api.post("/api/auth/password-resets", Map.of("email", email));
        assertThat(resetPassword(lastLink())).isEqualTo("204");

        assertLoggedOut(stranger);
        assertThat(owner.logInWithLink(loginLink).outcome()).isEqualTo(INVALID);
        assertThat(owner.logInWithLink(requestLink()).outcome()).isEqualTo(INVALID);
    }

    @Test
    void a_stranger_cannot_make_the_owner_confirm_the_strangers_session() {
        stranger.signUpAsGuest(email);

        api.post("/api/users/me/confirmations", Map.of(), stranger.bearer());

        assertThat(events.tokens(id()))
                .map(token ->
                        api.post("/api/users/confirmations", Map.of("token", token)).outcome())
                .containsExactly(INVALID, INVALID);
    }

    @Test
    void a_guest_session_can_add_no_credential_and_no_other_address() {
        stranger.signUpAsGuest(email);
        var bearer = stranger.bearer();
        logInWithProvider(stranger);

        assertThat(
                        List.of(
                                new Device().addTo(api, bearer, Map.of()),
                                api.post(
                                        "/api/users/me/email",
                                        Map.of("email", Api.anAddress()),
                                        bearer)))
                .map(Api.Response::outcome)
                .containsOnly("403 FRESH_LOGIN_REQUIRED");
        assertThat(
                        List.of(
                                stranger.link(email, PASSWORD),
                                api.post(
                                        "/api/users/me/two-factor",
                                        Map.of("password", PASSWORD),
                                        bearer),
                                api.patch(
                                        "/api/users/me",
                                        Map.of("password", PASSWORD, "currentPassword", PASSWORD),
                                        bearer)))
                .map(Api.Response::outcome)
                .containsOnly("401 BAD_CREDENTIALS");
        assertThat(stranger.signUp(email).outcome()).isEqualTo("409 EMAIL_TAKEN");
    }

    @Test
    void a_later_import_adds_nothing_to_a_strangers_account() {
        stranger.signUpAsGuest(email);

        var report = api.importCustomers("", "Email,Name\n" + email + ",Owner");

        assertThat(report.body()).contains("NOT_CONFIRMED");
        assertThat(stranger.me().text("name")).isEqualTo("Guest");
    }

    @Test
    void a_link_from_before_a_promotion_does_not_log_staff_in() {
        owner.signUpAsGuest(email);
        owner.logInWithLink(lastLink());
        var token = requestLink();

        promote(owner);

        assertThat(stranger.logInWithLink(token).outcome()).isEqualTo(INVALID);
        assertLoggedOut(owner);
    }

    @Test
    void a_link_works_once_and_for_one_day() {
        owner.signUpAsGuest(email);
        var token = lastLink();

        var responses = AtOnce.run(4, _ -> new Browser(api).logInWithLink(token));
        var late = requestLink();
        clock.advance(Duration.ofDays(1));

        assertThat(responses)
                .map(Api.Response::outcome)
                .containsExactlyInAnyOrder("204", INVALID, INVALID, INVALID);
        assertThat(owner.logInWithLink(late).outcome()).isEqualTo(INVALID);
    }

    @Test
    void a_flood_of_requests_sends_five_links_which_stay_valid() {
        owner.signUpAsGuest(email);

        AtOnce.run(8, _ -> api.post("/api/auth/login-links", Map.of("email", email)));

        var tokens = events.tokens(id());
        assertThat(tokens).hasSize(5);
        assertThat(owner.logInWithLink(tokens.getFirst()).outcome()).isEqualTo("204");
    }

    @Test
    void a_blocked_guest_cannot_log_in() {
        owner.signUpAsGuest(email);

        api.put(
                "/api/users/" + id() + "/block",
                Map.of("reason", "Resells wine"),
                Api.bearer(api.administratorToken()));

        assertThat(owner.logInWithLink(requestLink()).outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
    }

    @Test
    void a_second_address_of_a_mailbox_logs_in_but_stays_unconfirmed() {
        owner.signUpAsGuest(email);
        owner.logInWithLink(lastLink());
        owner.signUpAsGuest(email.replace("@", "+wine@"));

        var login = owner.logInWithLink(events.tokens(owner.me().text("id")).getLast());

        assertThat(login.outcome()).isEqualTo("204");
        assertThat(owner.me().text("emailConfirmed")).isEqualTo("false");
    }

    private void createAccount(String kind) {
        switch (kind) {
            case "guest" -> owner.signUpAsGuest(email);
            case "imported" -> api.importCustomers("", "Email\n" + email);
            case "password" -> api.aUser(email);
            case "provider" -> {
                logInWithProvider(owner);
                owner.signUp(email);
            }
            case "staff" -> {
                owner.signUpAsGuest(email);
                owner.logInWithLink(lastLink());
                promote(owner);
            }
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private void logInWithProvider(Browser browser) {
        browser.returnFromProvider(
                "naver", providers.logIn(browser.begin("naver"), new FakeProviders.Person(email)));
    }

    private void promote(Browser browser) {
        api.post(
                "/api/staff",
                Map.of("email", email, "role", "SUPPORT"),
                Api.bearer(api.administratorToken()));
        var accepted =
                api.post("/api/staff/acceptances", Map.of("token", lastLink()), browser.bearer());
        assertThat(accepted.outcome()).isEqualTo("204");
    }

    private void assertLoggedOut(Browser browser) {
        assertThat(api.isRevoked(browser.cookies.get("access"))).isTrue();
        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    private String resetPassword(String token) {
        return api.put("/api/auth/password-resets", Map.of("token", token, "password", PASSWORD))
                .outcome();
    }

    private String requestLink() {
        api.post("/api/auth/login-links", Map.of("email", email));
        return lastLink();
    }

    private String lastLink() {
        return events.tokens(id()).getLast();
    }

    private String id() {
        return api.profileOf(email).required("id").asString();
    }
}
