package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.anAddress;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Response;
import com.winemall.user.Device;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.login.FakeProviders.Person;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The rules of a login at a provider. [KeycloakIT] has a real one.
@UserServiceTest
class ProviderLoginIT {

    private static final String FAILED = "401 PROVIDER_LOGIN_FAILED";
    private static final String LINKS = "/api/users/me/providers";

    private final Api api;
    private final FakeProviders providers;
    private final TestClock clock;
    private final JdbcClient jdbc;
    private final String email = anAddress();
    private final Person person = new Person(email);
    private final Browser browser;
    private final UserEvents events;

    ProviderLoginIT(Api api, FakeProviders providers, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.providers = providers;
        this.clock = clock;
        this.jdbc = jdbc;
        this.browser = new Browser(api);
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void visitors_get_the_providers_without_their_secrets() {
        assertThat(api.get("/api/login-providers").body())
                .contains("{\"id\":\"kakao\",\"name\":\"Kakao\",\"nameKo\":\"카카오\"}")
                .doesNotContain(FakeProviders.CLIENT_SECRET);
    }

    @Test
    void a_new_customer_signs_up_with_kakao_and_comes_again() {
        var first = arrive(browser, "kakao");
        assertThat(first.text("outcome")).isEqualTo("UNKNOWN");
        assertThat(first.text("name")).isEqualTo("하늘");
        assertThat(browser.isLoggedIn()).isFalse();

        assertThat(browser.signUp(first.text("email")).outcome()).isEqualTo("204");
        var again = new Browser(api);

        assertThat(arrive(again, "kakao").text("outcome")).isEqualTo("LOGGED_IN");
        assertThat(again.refresh().outcome()).isEqualTo("204");
        assertThat(again.me().text("id")).isEqualTo(browser.me().text("id"));
        assertThat(again.me().body())
                .contains("\"emailConfirmed\":true", "\"adult\":false", "\"passwordless\":true");
        assertThat(api.login(email, PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.get(LINKS, again.bearer()).body()).contains("kakao", person.subject);
    }

    @Test
    void an_imported_account_is_claimed_only_with_an_address_that_the_provider_has_confirmed() {
        api.importCustomers("", "Email\n" + email);
        var id = api.profileOf(email).required("id").asString();
        var stranger = new Browser(api);
        arrive(stranger, "naver");
        assertThat(stranger.signUp(email).outcome()).isEqualTo("204");
        assertThat(stranger.me().body()).contains("\"emailConfirmed\":false").doesNotContain(id);

        assertThat(arrive(browser, "kakao").text("outcome")).isEqualTo("UNKNOWN");
        assertThat(browser.signUp(email).outcome()).isEqualTo("204");

        assertThat(browser.me().body())
                .contains(id, "\"emailConfirmed\":true", "\"adult\":false")
                .doesNotContain("unclaimed");
    }

    @Test
    void an_address_that_the_provider_has_confirmed_is_taken_from_a_stranger() {
        var stranger = api.aUser(email);
        arrive(browser, "kakao");

        assertThat(browser.signUp(email).outcome()).isEqualTo("204");

        assertThat(browser.me().body())
                .contains("\"emailConfirmed\":true")
                .doesNotContain(stranger.id());
        assertThat(api.login(email, PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.isRevoked(stranger.accessToken())).isTrue();
    }

    @Test
    void naver_gives_no_address_and_a_mistyped_one_can_be_corrected() {
        assertThat(arrive(browser, "naver").body()).isEqualTo("{\"outcome\":\"UNKNOWN\"}");
        browser.signUp(anAddress());
        assertThat(browser.me().text("emailConfirmed")).isEqualTo("false");

        assertThat(changeAddress(email, browser.bearer())).isEqualTo("202");
        api.confirm(lastLink(browser.me().text("id")), browser.bearer());

        assertThat(browser.me().text("email")).isEqualTo(email);
        assertThat(changeAddress(anAddress(), browser.bearer())).isEqualTo("400 INVALID_REQUEST");
        assertThat(changeAddress(anAddress(), api.aUser().bearer()))
                .isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void only_a_browser_that_has_just_come_from_the_provider_corrects_the_address() {
        arrive(browser, "naver");
        browser.signUp(anAddress());
        var id = browser.me().text("id");
        clock.advance(Duration.ofMinutes(11));
        var owner = new Browser(api);
        arrive(owner, "naver");

        assertThat(changeAddress(email, browser.bearer())).isEqualTo("403 FRESH_LOGIN_REQUIRED");
        assertThat(browser.refresh().outcome()).isEqualTo("204");
        assertThat(changeAddress(email, browser.bearer())).isEqualTo("403 FRESH_LOGIN_REQUIRED");
        assertThat(events.tokens(id)).hasSize(1);
        assertThat(changeAddress(email, owner.bearer())).isEqualTo("202");
    }

    @ParameterizedTest
    @ValueSource(strings = {"not verified", "not trusted", "another address", "two sources"})
    void an_address_is_confirmed_only_if_a_trusted_provider_says_so_of_this_one(String reason) {
        if (reason.equals("not verified")) {
            person.userInfo.put("email_verified", false);
        } else if (reason.equals("two sources")) {
            person.userInfo.remove("email");
            person.idToken.put("email", email);
        }
        arrive(browser, reason.equals("not trusted") ? "other" : "kakao");

        browser.signUp(reason.equals("another address") ? anAddress() : email);

        assertThat(browser.me().text("emailConfirmed")).isEqualTo("false");
    }

    @Test
    void accounts_with_one_address_become_one_only_with_the_password() {
        var user = api.confirmed(api.aUser(email));

        assertThat(arrive(browser, "kakao").text("outcome")).isEqualTo("ADDRESS_KNOWN");
        assertThat(browser.signUp(email).outcome()).isEqualTo("409 EMAIL_TAKEN");
        assertThat(browser.link(email, "a wrong one").outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(browser.isLoggedIn()).isFalse();
        assertThat(browser.link(email, PASSWORD).outcome()).isEqualTo("204");

        var again = new Browser(api);
        arrive(again, "kakao");
        assertThat(again.me().text("id")).isEqualTo(user.id());
    }

    @Test
    void the_same_subject_at_another_provider_is_another_person() {
        arrive(browser, "kakao");
        browser.signUp(email);

        assertThat(arrive(new Browser(api), "other").text("outcome")).isEqualTo("UNKNOWN");
    }

    @Test
    void a_stranger_who_signed_up_with_an_address_is_out_once_its_owner_sets_a_password() {
        arrive(browser, "naver");
        browser.signUp(email);

        api.post("/api/auth/password-resets", Map.of("email", email));
        var reset = Map.of("token", lastLink(browser.me().text("id")), "password", PASSWORD);
        api.send("PUT", "/api/auth/password-resets", Api.json(reset));

        assertThat(browser.me().text("guest")).isEqualTo("true");
        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(arrive(browser, "naver").body()).isEqualTo("{\"outcome\":\"ADDRESS_KNOWN\"}");
        assertThat(browser.isLoggedIn()).isFalse();

        assertThat(browser.link(email, PASSWORD).outcome()).isEqualTo("204");
        assertThat(arrive(new Browser(api), "naver").text("outcome")).isEqualTo("LOGGED_IN");
    }

    @Test
    void staff_cannot_link_a_provider() {
        arrive(browser, "kakao");

        assertThat(browser.link("admin@winemall.local", "winemall-admin").outcome())
                .isEqualTo("403 PASSWORD_REQUIRED");
        assertThat(arrive(browser, "kakao").text("outcome")).isEqualTo("UNKNOWN");
    }

    @Test
    void a_login_from_a_provider_ends_when_its_user_becomes_staff() {
        var id = linkedUser().id();
        api.post(
                "/api/staff",
                Map.of("email", email, "role", "SUPPORT"),
                Api.bearer(api.administratorToken()));
        var accepted =
                api.post("/api/staff/acceptances", Map.of("token", lastLink(id)), browser.bearer());

        assertThat(accepted.outcome()).isEqualTo("204");
        assertThat(api.get("/api/users/me/logins", browser.bearer()).body())
                .containsOnlyOnce("endedAt");
        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(arrive(browser, "kakao").outcome()).isEqualTo("403 PASSWORD_REQUIRED");
    }

    @Test
    void a_provider_does_not_bypass_two_factor_authentication() {
        var user = linkedUser();
        api.confirmed(user);
        api.post("/api/users/me/two-factor", Map.of("password", PASSWORD), user.bearer());
        jdbc.sql("update two_factor set confirmed = true where customer_id = ?")
                .param(UUID.fromString(user.id()))
                .update();

        assertThat(arrive(new Browser(api), "kakao").outcome()).isEqualTo("403 PASSWORD_REQUIRED");
    }

    @Test
    void a_provider_does_not_bypass_a_block() {
        var path = "/api/users/" + linkedUser().id() + "/block";

        api.put(path, Map.of("reason", "Resells wine"), Api.bearer(api.administratorToken()));

        assertThat(arrive(new Browser(api), "kakao").outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
    }

    @Test
    void unlinking_needs_the_password_and_ends_the_providers_logins_only() {
        var user = linkedUser();

        assertThat(unlink("a wrong one")).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(unlink(PASSWORD)).isEqualTo("204");

        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("200");
        assertThat(arrive(browser, "kakao").text("outcome")).isEqualTo("ADDRESS_KNOWN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kakao", "naver", "other"})
    void a_link_ends_with_the_account_also_at_the_provider(String provider) {
        var user = api.aUser(email);
        arrive(browser, provider);
        assertThat(browser.link(email, PASSWORD).outcome()).isEqualTo("204");

        api.deleteAccount(user);

        await().until(() -> providers.unlinked.contains(person.subject));
        await().until(() -> !subjectsIn("provider_unlink").contains(person.subject));
        assertThat(subjectsIn("provider_link")).doesNotContain(person.subject);
    }

    @Test
    void a_provider_that_fails_to_end_a_link_is_retried() {
        linkedUser();
        providers.failing.add(person.subject);

        assertThat(unlink(PASSWORD)).isEqualTo("204");
        await().until(() -> !providers.failing.contains(person.subject));
        assertThat(providers.unlinked).doesNotContain(person.subject);

        await().until(() -> {
            clock.advance(Duration.ofSeconds(10));
            return providers.unlinked.contains(person.subject);
        });
    }

    private List<String> subjectsIn(String table) {
        return jdbc.sql("select subject from " + table).query(String.class).list();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kakao", "naver"})
    void a_code_counts_only_in_the_browser_that_began_its_login(String provider) {
        var stolen = providers.logIn(new Browser(api).begin(provider), person);

        assertThat(browser.returnFromProvider(provider, stolen).outcome()).isEqualTo(FAILED);
        var state = Browser.query(browser.begin(provider)).get("state");
        var injected = Map.of("code", stolen.get("code"), "state", state);
        assertThat(browser.returnFromProvider(provider, injected).outcome()).isEqualTo(FAILED);
    }

    @Test
    void a_wrong_state_ends_the_login() {
        var callback = providers.logIn(browser.begin("kakao"), person);
        var forged = Map.of("code", callback.get("code"), "state", "another");

        assertThat(browser.returnFromProvider("kakao", forged).outcome()).isEqualTo(FAILED);
        assertThat(browser.returnFromProvider("kakao", callback).outcome()).isEqualTo(FAILED);
    }

    @Test
    void a_code_is_not_shown_to_another_provider() {
        var callback = providers.logIn(browser.begin("kakao"), person);

        assertThat(browser.returnFromProvider("other", callback).outcome()).isEqualTo(FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"iss", "aud", "nonce", "exp", "sub", "signature"})
    void an_id_token_with_one_defect_is_rejected(String fault) {
        switch (fault) {
            case "signature" -> person.key = FakeProviders.newKey();
            case "exp" -> person.idToken.putAll(Map.of("iat", 1_000L, "exp", 2_000L));
            default -> person.idToken.put(fault, providers.issuer("other"));
        }

        assertThat(arrive(browser, "kakao").outcome()).isEqualTo(FAILED);
    }

    @Test
    void an_account_needs_a_fresh_identity_that_was_not_used() {
        browser.begin("kakao");
        assertThat(browser.signUp(email).outcome()).isEqualTo(FAILED);

        arrive(browser, "kakao");
        clock.advance(PendingLoginRepository.LIFETIME.plus(Duration.ofSeconds(1)));
        assertThat(browser.signUp(email).outcome()).isEqualTo(FAILED);

        arrive(browser, "kakao");
        var used = browser.cookies.get("pending");
        assertThat(browser.signUp(email).outcome()).isEqualTo("204");
        browser.cookies.put("pending", used);
        assertThat(browser.link(api.aUser().email(), PASSWORD).outcome()).isEqualTo(FAILED);
    }

    @Test
    void over_https_no_script_and_no_other_host_reaches_the_cookie() {
        var started =
                api.post("/api/session/providers/kakao", Map.of(), "X-Forwarded-Proto", "https");

        assertThat(started.header("Set-Cookie"))
                .startsWith("__Host-pending=")
                .contains("Secure", "HttpOnly", "SameSite=Strict");
    }

    @Test
    void providers_that_cannot_be_used_get_a_clear_response() {
        assertThat(
                        List.of("down", "impostor", "unknown").stream()
                                .map(id -> api.post("/api/session/providers/" + id, Map.of()))
                                .map(Response::outcome))
                .containsExactly(
                        "503 PROVIDER_UNAVAILABLE", "503 PROVIDER_UNAVAILABLE", "404 NOT_FOUND");
    }

    @Test
    void a_user_without_a_password_adds_a_passkey_only_after_a_fresh_login() {
        arrive(browser, "kakao");
        browser.signUp(email);
        var device = new Device();

        assertThat(device.addTo(api, browser.bearer(), Map.of()).outcome()).isEqualTo("201");

        var login = device.logIn(api);
        assertThat(login.outcome()).isEqualTo("204");
        browser.keepCookies(login.headers());
        assertThat(new Device().addTo(api, browser.bearer(), Map.of()).outcome())
                .isEqualTo("403 FRESH_LOGIN_REQUIRED");
    }

    @Test
    void a_passkey_that_rests_on_a_provider_ends_with_its_logins_when_its_user_becomes_staff() {
        arrive(browser, "kakao");
        browser.signUp(email);
        var device = new Device();
        device.addTo(api, browser.bearer(), Map.of());
        browser.keepCookies(device.logIn(api).headers());
        var id = browser.me().text("id");
        api.post(
                "/api/staff",
                Map.of("email", email, "role", "SUPPORT"),
                Api.bearer(api.administratorToken()));

        var accepted =
                api.post("/api/staff/acceptances", Map.of("token", lastLink(id)), browser.bearer());

        assertThat(accepted.outcome()).isEqualTo("204");
        assertThat(device.logIn(api).outcome()).isEqualTo("401 PASSKEY_UNKNOWN");
        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    private Response arrive(Browser in, String provider) {
        return in.returnFromProvider(provider, providers.logIn(in.begin(provider), person));
    }

    private Api.Account linkedUser() {
        var user = api.aUser(email);
        arrive(browser, "kakao");
        assertThat(browser.link(email, PASSWORD).outcome()).isEqualTo("204");
        return user;
    }

    private String unlink(String password) {
        var body = Api.json(Map.of("password", password));
        return api.send("DELETE", LINKS + "/kakao", body, browser.bearer()).outcome();
    }

    private String changeAddress(String to, String[] bearer) {
        return api.post("/api/users/me/email", Map.of("email", to), bearer).outcome();
    }

    private String lastLink(String userId) {
        return events.tokens(userId).getLast();
    }
}
