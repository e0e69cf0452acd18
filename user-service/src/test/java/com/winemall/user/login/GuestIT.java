package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.user.LinkRequest;
import com.winemall.contracts.user.UserEvent;
import com.winemall.starter.web.Caller;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.Device;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
    void a_guest_is_logged_in_and_gets_no_email() {
        assertThat(owner.signUpAsGuest(email).outcome()).isEqualTo("204");

        assertThat(owner.refresh().outcome()).isEqualTo("204");
        assertThat(owner.me().body())
                .contains("\"emailConfirmed\":false", "\"adult\":false", "\"guest\":true");
        assertThat(events.requests(owner.me().text("id"))).isEmpty();
        assertThat(api.profileOf(email).isMissingNode()).isTrue();
    }

    @Test
    void guests_who_share_a_commit_each_get_their_own_login() {
        var guests = Stream.generate(Api::anAddress).limit(20).toList();

        var profiles =
                guests.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        guests.size(),
                                        address -> {
                                            var browser = new Browser(api);
                                            browser.signUpAsGuest(address);
                                            assertThat(browser.refresh().outcome())
                                                    .isEqualTo("204");
                                            return browser.me().text("email");
                                        }))
                        .toList();

        assertThat(profiles).isEqualTo(guests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "imported", "password", "provider", "staff"})
    void typing_the_address_of_an_account_shows_and_changes_nothing(String kind) {
        createAccount(kind);
        var before = api.profileOf(email);

        assertThat(stranger.signUpAsGuest(email).outcome()).isEqualTo("204");

        var unknown = new Browser(api);
        unknown.signUpAsGuest(Api.anAddress());
        assertThat(withoutIdentifiers(stranger.me())).isEqualTo(withoutIdentifiers(unknown.me()));
        assertThat(stranger.me().text("id")).isNotEqualTo(id());
        assertThat(api.profileOf(email)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "imported", "password", "provider"})
    void a_guest_does_not_keep_the_owner_from_getting_an_account(String kind) {
        stranger.signUpAsGuest(email);

        createAccount(kind);

        assertThat(id()).isNotEqualTo(stranger.me().text("id"));
        assertThat(stranger.me().text("emailConfirmed")).isEqualTo("false");
    }

    @Test
    void a_link_to_a_new_address_asks_for_a_name_and_then_creates_a_confirmed_account() {
        var token = requestSignUpLink();

        var first = owner.logInWithLink(token);
        var second = owner.signUpWithLink(token);

        assertThat(first.outcome()).isEqualTo("422 SIGN_UP_REQUIRED");
        assertThat(first.text("email")).isEqualTo(email);
        assertThat(second.outcome()).isEqualTo("204");
        assertThat(owner.me().body()).contains("Owner", "\"emailConfirmed\":true");
        assertThat(stranger.signUpWithLink(token).outcome()).isEqualTo(INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "imported"})
    void a_customer_without_a_password_logs_in_by_link_on_several_devices(String kind) {
        createAccount(kind);
        var devices = List.of(new Browser(api), new Browser(api));

        devices.forEach(device -> device.logInWithLink(requestLink()));

        for (var device : devices) {
            assertThat(device.refresh().outcome()).isEqualTo("204");
            assertThat(device.me().body())
                    .contains(id(), "\"emailConfirmed\":true")
                    .doesNotContain("unclaimed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "provider", "staff"})
    void staff_and_accounts_with_another_credential_get_only_a_reset_link(String kind) {
        createAccount(kind);

        var token = requestLink();

        assertThat(events.requests(id()).getLast())
                .isInstanceOfSatisfying(
                        LinkRequest.PasswordResetRequested.class,
                        link -> assertThat(link.first()).isEqualTo(!kind.equals("password")));
        assertThat(owner.signUpWithLink(token).outcome()).isEqualTo(INVALID);
        assertThat(resetPassword(token).outcome()).isEqualTo("200");
    }

    @Test
    void a_link_from_before_the_sign_up_does_not_bypass_its_password() {
        var token = requestSignUpLink();

        api.aUser(email);

        assertThat(stranger.signUpWithLink(token).outcome()).isEqualTo(INVALID);
    }

    @Test
    void a_link_request_does_not_reveal_whether_the_account_exists() {
        var unknown = api.post("/api/auth/login-links", Map.of("email", email));
        api.aUser(email);
        var known = api.post("/api/auth/login-links", Map.of("email", email));

        assertThat(unknown.status()).isEqualTo(known.status()).isEqualTo(202);
        assertThat(unknown.body()).isEqualTo(known.body());
    }

    @Test
    void a_guest_who_confirms_the_address_gets_a_link_that_upgrades_no_guest_session() {
        stranger.signUpAsGuest(email);

        api.post("/api/users/me/confirmations", Map.of(), stranger.bearer());
        owner.signUpWithLink(events.loginTokens(email, 1).getFirst());

        stranger.refresh();
        assertThat(stranger.me().body()).contains("\"emailConfirmed\":false").doesNotContain(id());
    }

    @Test
    void the_owner_inherits_nothing_from_a_stranger_who_signed_up_with_the_address() {
        var squatter = api.aUser(email);
        api.post("/api/users/me/identification", Map.of("token", "tok_adult"), squatter.bearer());
        api.put("/api/users/me/marketing", Map.of("agreed", true), squatter.bearer());

        var account = resetPassword(requestLink());

        assertThat(account.body())
                .contains("\"emailConfirmed\":true", "\"adult\":false")
                .doesNotContain(squatter.id(), "marketingConsentAt");
        assertThat(api.login(email, PASSWORD).status()).isEqualTo(200);
        assertThat(api.isRevoked(squatter.accessToken())).isTrue();
        assertThat(events.accountState(squatter.id()).guest()).isTrue();
    }

    @Test
    void a_guest_session_can_add_no_credential() {
        stranger.signUpAsGuest(email);
        var bearer = stranger.bearer();
        logInWithProvider(stranger);

        assertThat(new Device().addTo(api, bearer, Map.of()).outcome())
                .isEqualTo("403 FRESH_LOGIN_REQUIRED");
        assertThat(
                        api.post("/api/users/me/email", Map.of("email", Api.anAddress()), bearer)
                                .outcome())
                .isEqualTo("400 INVALID_REQUEST");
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
    }

    @Test
    void a_guest_corrects_the_address_three_times_and_staff_after_that() {
        owner.signUpAsGuest(email);
        stranger.signUpAsGuest(email);
        var id = owner.me().text("id");
        var path = "/api/users/" + id + "/guest-email";

        var outcomes =
                Stream.of("a", "a", "b", "c", "d")
                        .map(prefix ->
                                api.put(path, Map.of("email", prefix + email), owner.bearer())
                                        .outcome())
                        .toList();

        assertThat(outcomes)
                .containsExactly("200", "200", "200", "200", "409 CORRECTION_LIMIT_REACHED");
        assertThat(api.put(path, Map.of("email", email), stranger.bearer()).outcome())
                .isEqualTo("404 NOT_FOUND");
        assertThat(api.put(path, Map.of("email", "e" + email), administrator()).text("email"))
                .isEqualTo("e" + email);
        assertThat(events.about(id))
                .filteredOn(UserEvent.GuestEmailCorrected.class::isInstance)
                .hasSize(4);
    }

    @Test
    void a_request_for_the_newsletter_follows_a_corrected_address() {
        owner.signUpAsSubscribingGuest("typo" + email);
        stranger.signUpAsGuest("typo" + email);

        api.put(
                "/api/users/" + stranger.me().text("id") + "/guest-email",
                Map.of("email", "other" + email),
                stranger.bearer());
        api.put(
                "/api/users/" + owner.me().text("id") + "/guest-email",
                Map.of("email", email),
                owner.bearer());

        assertThat(events.subscriptionTokens("typo" + email, 1)).hasSize(1);
        api.put(
                "/api/auth/subscriptions",
                Map.of("token", events.subscriptionTokens(email, 1).getFirst()));
        assertThat(api.profileOf(email).has("marketingConsentAt")).isTrue();
        assertThat(events.subscriptionTokens("other" + email, 0)).isEmpty();
    }

    @Test
    void staff_cannot_change_the_address_of_an_account() {
        var account = api.aUser(email);

        var response =
                api.put(
                        "/api/users/" + account.id() + "/guest-email",
                        Map.of("email", "a" + email),
                        administrator());

        assertThat(response.outcome()).isEqualTo("409 NOT_A_GUEST");
    }

    @Test
    void a_link_from_before_a_promotion_does_not_log_staff_in() {
        createAccount("link");
        var token = requestLink();

        promote(owner);

        assertThat(stranger.logInWithLink(token).outcome()).isEqualTo(INVALID);
        assertLoggedOut(owner);
    }

    @Test
    void a_link_works_once_and_for_one_day() {
        var signUpToken = requestSignUpLink();
        var signUps = AtOnce.run(4, _ -> new Browser(api).signUpWithLink(signUpToken));
        var token = requestLink();
        var logins = AtOnce.run(4, _ -> new Browser(api).logInWithLink(token));
        var late = requestLink();
        clock.advance(Duration.ofDays(1));

        for (var responses : List.of(signUps, logins)) {
            assertThat(responses)
                    .map(Api.Response::outcome)
                    .containsExactlyInAnyOrder("204", INVALID, INVALID, INVALID);
        }
        assertThat(owner.logInWithLink(late).outcome()).isEqualTo(INVALID);
    }

    @Test
    void a_flood_of_requests_sends_five_links_which_stay_valid() {
        createAccount("link");

        AtOnce.run(8, _ -> api.post("/api/auth/login-links", Map.of("email", email)));

        var tokens = events.tokens(id());
        assertThat(tokens).hasSize(5);
        assertThat(owner.logInWithLink(tokens.getFirst()).outcome()).isEqualTo("204");
    }

    @Test
    void a_blocked_customer_cannot_log_in_by_link() {
        createAccount("link");

        api.put("/api/users/" + id() + "/block", Map.of("reason", "Resells wine"), administrator());

        assertThat(owner.logInWithLink(requestLink()).outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
    }

    @Test
    void a_second_address_of_a_mailbox_gets_no_account() {
        createAccount("link");
        var tagged = email.replace("@", "+wine@");
        api.post("/api/auth/login-links", Map.of("email", tagged));

        var signUp = stranger.signUpWithLink(events.loginTokens(tagged, 1).getFirst());

        assertThat(signUp.outcome()).isEqualTo("409 EMAIL_TAKEN");
    }

    @Test
    void only_the_guests_own_browser_gets_tokens_that_name_the_guest_after_a_login()
            throws ParseException {
        owner.signUpAsGuest(email);
        var guest = owner.me().text("id");

        owner.signUpWithLink(requestSignUpLink());
        var afterLogin = formerGuestOf(owner);
        owner.logInWithLink(requestLink());
        owner.refresh();
        stranger.logInWithLink(requestLink());

        assertThat(afterLogin).isEqualTo(guest);
        assertThat(formerGuestOf(owner)).isEqualTo(guest);
        assertThat(formerGuestOf(stranger)).isNull();
    }

    private static String formerGuestOf(Browser browser) throws ParseException {
        return SignedJWT.parse(browser.cookies.get("access"))
                .getJWTClaimsSet()
                .getStringClaim(Caller.FORMER_GUEST_CLAIM);
    }

    private void createAccount(String kind) {
        switch (kind) {
            case "link" -> owner.signUpWithLink(requestSignUpLink());
            case "imported" -> api.importCustomers("", "Email\n" + email);
            case "password" -> api.aUser(email);
            case "provider" -> {
                logInWithProvider(owner);
                owner.signUp(email);
            }
            case "staff" -> {
                createAccount("link");
                promote(owner);
            }
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private static JsonNode withoutIdentifiers(Api.Response profile) {
        return ((ObjectNode) profile.json()).without(List.of("id", "email", "createdAt"));
    }

    private String[] administrator() {
        return Api.bearer(api.administratorToken());
    }

    private String requestSignUpLink() {
        api.post("/api/auth/login-links", Map.of("email", email));
        return events.loginTokens(email, 1).getFirst();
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

    private Api.Response resetPassword(String token) {
        return api.put("/api/auth/password-resets", Map.of("token", token, "password", PASSWORD));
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
