package com.winemall.user.login;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.user.LinkRequest.PasskeyAdded;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.Api.Response;
import com.winemall.user.AtOnce;
import com.winemall.user.Device;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The rules of passkeys. `TwoFactorIT` and [ProviderLoginIT] have those for users with two-factor
/// authentication and without a password.
@UserServiceTest
class PasskeyIT {

    private static final String MY_PASSKEYS = "/api/users/me/passkeys";
    private static final String LOGIN = "/api/session/passkey";
    private static final String REJECTED = "401 PASSKEY_REJECTED";
    private static final String UNKNOWN = "401 PASSKEY_UNKNOWN";
    private static final String NEW_PASSWORD = "a new password altogether";
    private static final Map<String, String> PROOF = Map.of("password", PASSWORD);

    private final Api api;
    private final TestClock clock;
    private final JdbcClient jdbc;
    private final Account user;
    private final Device device = new Device();

    PasskeyIT(Api api, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
        this.user = api.confirmed(api.aUser());
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_user_adds_a_passkey_is_notified_and_logs_in_with_it(CapturedOutput log) {
        try (var events = new UserEvents(jdbc)) {
            add();
            assertThat(events.requests(user.id()).getLast()).isInstanceOf(PasskeyAdded.class);
        }

        var browser = loggedIn();

        assertThat(browser.refresh().outcome()).isEqualTo("204");
        assertThat(browser.me().text("id")).isEqualTo(user.id());
        assertThat(api.get(MY_PASSKEYS, user.bearer()).body()).contains("Phone", "lastUsedAt");
        await().untilAsserted(() ->
                assertThat(log.getOut())
                        .contains("passkey added")
                        .containsPattern("with\\W+passkey"));
    }

    @Test
    void staff_get_their_role_for_twelve_hours() {
        add();
        jdbc.sql("update user_account set role = 'SUPPORT' where id = ?::uuid")
                .param(user.id())
                .update();

        var browser = loggedIn();

        assertThat(api.get("/api/customer-groups", browser.bearer()).outcome()).isEqualTo("200");
        assertThat(browser.refresh().outcome()).isEqualTo("204");
        clock.advance(Duration.ofHours(12));
        assertThat(browser.refresh().outcome()).isEqualTo("401 BAD_CREDENTIALS");
    }

    @Test
    void adding_needs_the_password_and_a_confirmed_address() {
        assertThat(device.addTo(api, user.bearer(), Map.of()).status()).isEqualTo(400);
        assertThat(device.addTo(api, user.bearer(), Map.of("password", "wrong")).outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
        assertThat(device.addTo(api, api.aUser().bearer(), PROOF).outcome())
                .isEqualTo("403 EMAIL_NOT_CONFIRMED");
    }

    @Test
    void a_challenge_adds_one_passkey_to_the_account_that_requested_it() {
        var options = options();

        assertThat(finish(options, api.confirmed(api.aUser()))).isEqualTo(REJECTED);
        assertThat(finish(options, user)).isEqualTo("201");
        assertThat(finish(options, user)).isEqualTo(REJECTED);
    }

    @Test
    void a_passkey_cannot_be_moved_to_another_account() {
        add();

        assertThat(device.addTo(api, api.confirmed(api.aUser()).bearer(), PROOF).outcome())
                .isEqualTo(REJECTED);
        assertThat(api.get(MY_PASSKEYS, user.bearer()).json()).hasSize(1);
    }

    @Test
    void an_account_has_at_most_ten_passkeys() {
        var early = options();
        for (int i = 0; i < PasskeyHandler.PASSKEYS_MAX; i++) {
            assertThat(finish(options(), user)).isEqualTo("201");
        }

        assertThat(options().outcome()).isEqualTo("409 TOO_MANY_PASSKEYS");
        assertThat(finish(early, user)).isEqualTo("409 TOO_MANY_PASSKEYS");
    }

    @Test
    void an_assertion_that_is_sent_many_times_logs_in_once() {
        add();
        var assertion = device.sign(challenge());

        assertThat(AtOnce.run(4, _ -> api.post(LOGIN, assertion).outcome()))
                .containsExactlyInAnyOrder("204", REJECTED, REJECTED, REJECTED);
    }

    @Test
    void only_a_fresh_challenge_for_a_login_counts_and_no_other_is_stored() {
        add();
        var expired = challenge();
        clock.advance(Duration.ofMinutes(10));

        for (var challenge :
                List.of(expired, "9" + expired, "invented", options().text("challenge"))) {
            assertThat(api.post(LOGIN, device.sign(challenge)).outcome()).isEqualTo(REJECTED);
            assertThat(
                            jdbc.sql(
                                            "select spent_at from spent_passkey_challenge where challenge = ?")
                                    .param(challenge)
                                    .query()
                                    .listOfRows())
                    .isEmpty();
        }
    }

    static Stream<Named<Consumer<Device>>> faults() {
        return Stream.of(
                Named.of("another origin", it -> it.origin = "http://localhost:8081"),
                Named.of("another relying party", it -> it.rpId = "shop.example"),
                Named.of("an unverified user", it -> it.flags = Device.USER_PRESENT),
                Named.of("an absent user", it -> it.flags = Device.USER_VERIFIED));
    }

    static Stream<Named<Consumer<Device>>> impostors() {
        return Stream.of(
                Named.of("another key", it -> it.keys = Device.newKeys()),
                Named.of("another account", it -> it.userHandle = "b3RoZXI"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void a_new_passkey_is_rejected_with(Consumer<Device> fault) {
        fault.accept(device);

        assertThat(device.addTo(api, user.bearer(), PROOF).outcome()).isEqualTo(REJECTED);
    }

    @ParameterizedTest
    @MethodSource({"faults", "impostors"})
    void a_login_is_rejected_with(Consumer<Device> fault) {
        add();
        fault.accept(device);

        assertThat(device.logIn(api).outcome()).isEqualTo(REJECTED);
    }

    @Test
    void a_device_that_counts_its_signatures_has_to_count_on() {
        add();
        device.signCount = 5;
        loggedIn();

        assertThat(device.logIn(api).outcome()).isEqualTo(REJECTED);
        device.signCount++;
        assertThat(device.logIn(api).outcome()).isEqualTo("204");
    }

    @Test
    void only_its_owner_removes_a_passkey_and_that_ends_the_other_logins() {
        var id = add();
        var lost = loggedIn();
        assertThat(remove(id, api.aUser(), PASSWORD)).isEqualTo("404 NOT_FOUND");
        assertThat(remove(id, user, "wrong")).isEqualTo("401 BAD_CREDENTIALS");

        assertThat(remove(id, user, PASSWORD)).isEqualTo("204");

        assertThat(device.logIn(api).outcome()).isEqualTo(UNKNOWN);
        assertThat(api.isRevoked(lost.cookies.get("access"))).isTrue();
        assertThat(api.isRevoked(user.accessToken())).isFalse();
    }

    @Test
    void a_new_password_ends_the_passkeys_and_the_open_challenges() {
        add();
        var started = options();

        api.patch(
                "/api/users/me",
                Map.of("currentPassword", PASSWORD, "password", NEW_PASSWORD),
                user.bearer());

        assertThat(device.logIn(api).outcome()).isEqualTo(UNKNOWN);
        assertThat(finish(started, user)).isEqualTo(REJECTED);
    }

    @Test
    void a_reset_of_the_password_recovers_the_account_from_a_strangers_passkey() {
        add();

        try (var events = new UserEvents(jdbc)) {
            api.post("/api/auth/password-resets", Map.of("email", user.email()));
            var token = events.tokens(user.id()).getLast();
            api.put("/api/auth/password-resets", Map.of("token", token, "password", NEW_PASSWORD));
        }

        assertThat(device.logIn(api).outcome()).isEqualTo(UNKNOWN);
    }

    @Test
    void a_passkey_is_rejected_during_a_block_and_deleted_with_its_account() {
        add();
        var staff = Api.bearer(api.administratorToken());
        var block = "/api/users/" + user.id() + "/block";

        api.put(block, Map.of("reason", "Resells wine"), staff);
        assertThat(device.logIn(api).outcome()).isEqualTo("403 ACCOUNT_BLOCKED");
        api.delete(block, staff);
        assertThat(device.logIn(api).outcome()).isEqualTo("204");
        api.deleteAccount(user);
        assertThat(device.logIn(api).outcome()).isEqualTo(UNKNOWN);
    }

    /// The library brings Jackson's CBOR module, which Spring would offer to all callers.
    @Test
    void the_api_neither_reads_nor_writes_cbor() {
        assertThat(api.post(LOGIN, Map.of(), "Content-Type", "application/cbor").status())
                .isEqualTo(415);
        assertThat(
                        api.get("/api/login-providers", "Accept", "application/cbor")
                                .headers()
                                .allValues("Content-Type"))
                .doesNotContain("application/cbor");
    }

    private String add() {
        return device.addTo(api, user.bearer(), PROOF).text("id");
    }

    private Response options() {
        return api.post(MY_PASSKEYS + "/challenge", PROOF, user.bearer());
    }

    private String finish(Response options, Account as) {
        return api.post(MY_PASSKEYS, new Device().create(options), as.bearer()).outcome();
    }

    private String remove(String id, Account as, String password) {
        return api.send(
                        "DELETE",
                        MY_PASSKEYS + "/" + id,
                        Api.json(Map.of("password", password)),
                        as.bearer())
                .outcome();
    }

    private String challenge() {
        return api.post(LOGIN + "/challenge", Map.of()).text("challenge");
    }

    private Browser loggedIn() {
        var response = device.logIn(api);
        assertThat(response.outcome()).isEqualTo("204");
        var browser = new Browser(api);
        browser.keepCookies(response.headers());
        return browser;
    }
}
