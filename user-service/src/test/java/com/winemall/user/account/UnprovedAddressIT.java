package com.winemall.user.account;

import static com.winemall.user.Api.PASSWORD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.user.LinkRequest.AccountClaimRequested;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.LinkRequest.PasswordChanged;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.Api.Account;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.WatchedEncoder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ObjectNode;

/// Typing an address reveals nothing about it, and gives no claim to it.
@UserServiceTest
class UnprovedAddressIT {

    private static final String OTHER_PASSWORD = "the password of another";
    private static final String NEW_PASSWORD = "a new password altogether";
    private static final String BAD_CREDENTIALS = "401 BAD_CREDENTIALS";

    private final Api api;
    private final WatchedEncoder encoder;
    private final TestClock clock;
    private final UserEvents events;
    private final String email = Api.anAddress();

    UnprovedAddressIT(Api api, WatchedEncoder encoder, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.encoder = encoder;
        this.clock = clock;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void the_owner_who_opens_the_link_of_a_strangers_sign_up_confirms_nothing() {
        var stranger = api.aUser(email, OTHER_PASSWORD);
        var owner = api.aUser(email);
        var link = lastLink(stranger);

        var anonymous = api.post("/api/users/confirmations", Map.of("token", link));
        var loggedIn = api.confirm(link, owner.bearer());

        assertThat(anonymous.outcome()).isEqualTo("403 LOGIN_REQUIRED");
        assertThat(loggedIn.outcome()).isEqualTo("403 LOGIN_REQUIRED");
        assertThat(me(stranger).text("emailConfirmed")).isEqualTo("false");
    }

    @Test
    void the_owner_who_opens_the_link_of_a_strangers_email_change_confirms_nothing() {
        var stranger = api.confirmed(api.aUser());
        changeEmail(stranger, email, PASSWORD);

        var opened = api.post("/api/users/confirmations", Map.of("token", lastLink(stranger)));

        assertThat(opened.outcome()).isEqualTo("403 LOGIN_REQUIRED");
        assertThat(me(stranger).text("email")).isEqualTo(stranger.email());
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed", "unconfirmed", "imported", "invited"})
    void a_known_address_gets_the_same_responses_and_hashes_as_a_new_one(String kind) {
        switch (kind) {
            case "confirmed" -> api.confirmed(api.aUser(email));
            case "unconfirmed" -> api.aUser(email);
            case "imported" -> api.importCustomers("", "Email\n" + email);
            default -> invite();
        }
        // The owner's own link has counted against the quota of this network for a day.
        clock.advance(Duration.ofDays(1).plusSeconds(1));
        var before = api.profileOf(email);

        assertThat(observationsOf(email)).isEqualTo(observationsOf(Api.anAddress()));
        assertThat(api.profileOf(email)).isEqualTo(before);
    }

    @Test
    void a_subscription_changes_nothing_until_its_link_is_used_and_the_link_opens_no_account() {
        var owner = api.confirmed(api.aUser(email));
        var token = subscribe(email, 1);
        assertThat(me(owner).json().has("marketingConsentAt")).isFalse();
        assertThat(api.post("/api/session/login-link", Map.of("token", token)).outcome())
                .isEqualTo("400 INVALID_LINK");
        assertThat(api.confirm(token, owner.bearer()).outcome()).isEqualTo("400 INVALID_LINK");

        assertThat(confirmSubscription(token).status()).isEqualTo(200);

        assertThat(me(owner).json().has("marketingConsentAt")).isTrue();
        assertThat(confirmSubscription(token).outcome()).isEqualTo("400 INVALID_LINK");
    }

    @Test
    void a_subscription_link_of_version_2_1_works_after_the_migration(@Autowired JdbcClient jdbc)
            throws IOException {
        var token = subscribe(email, 1);
        jdbc.sql(
                        "update email_token set token_hash = token_hash || decode('00', 'hex') where email = ?")
                .param(email)
                .update();
        assertThat(confirmSubscription(token).outcome()).isEqualTo("400 INVALID_LINK");

        var migration =
                new PathMatchingResourcePatternResolver()
                        .getResources("db/migration/*__shorten_subscription_hashes.sql")[0];
        jdbc.sql(migration.getContentAsString(UTF_8)).update();

        assertThat(confirmSubscription(token).status()).isEqualTo(200);
    }

    @Test
    void a_subscribers_consent_does_not_go_to_a_stranger_who_signed_up_with_the_address() {
        var stranger = api.aUser(email, OTHER_PASSWORD);

        confirmSubscription(subscribe(email, 1));

        var subscriber = api.profileOf(email);
        assertThat(subscriber.required("id").asString()).isNotEqualTo(stranger.id());
        assertThat(subscriber.has("unclaimed") && subscriber.has("marketingConsentAt")).isTrue();
        assertThat(api.login(email, OTHER_PASSWORD).outcome()).isEqualTo(BAD_CREDENTIALS);
    }

    @Test
    void a_member_moves_to_a_subscribers_address_and_inherits_its_consent_and_unsubscribe_link() {
        confirmSubscription(subscribe(email, 1));
        var subscriber = api.profileOf(email).required("id").asString();
        var unsubscribe = unsubscribePath(subscriber);
        var member = api.confirmed(api.aUser());

        changeEmail(member, email, PASSWORD);
        var request = (EmailConfirmationRequested) events.requests(member.id()).getLast();
        var confirmation = api.confirm(lastLink(member), member.bearer());

        assertThat(request.taken()).isNull();
        assertThat(confirmation.outcome()).isEqualTo("204");
        assertThat(idAfterLogin(PASSWORD)).isEqualTo(member.id());
        assertThat(events.accountState(member.id()).marketing().agreed()).isTrue();
        assertThat(events.accountState(subscriber).marketing()).isNull();
        assertThat(events.accountState(subscriber).guest()).isTrue();

        assertThat(api.post(unsubscribe, Map.of()).outcome()).isEqualTo("204");

        assertThat(events.accountState(member.id()).marketing().agreed()).isFalse();
        assertThat(
                        api.get("/api/users/me/record", member.bearer())
                                .json()
                                .findValuesAsString("agreed"))
                .containsExactly("false", "true");
    }

    @Test
    void a_members_later_opt_out_outlasts_the_move_to_a_subscribers_address() {
        confirmSubscription(subscribe(email, 1));
        var member = api.confirmed(api.aUser());
        api.put("/api/users/me/marketing", Map.of("agreed", false), member.bearer());

        changeEmail(member, email, PASSWORD);
        api.confirm(lastLink(member), member.bearer());

        assertThat(me(member).text("email")).isEqualTo(email);
        assertThat(me(member).json().has("marketingConsentAt")).isFalse();
    }

    @Test
    void each_opt_out_revokes_the_subscription_links_that_were_requested_before_it() {
        var older = subscribe(email, 1);
        confirmSubscription(subscribe(email, 2));
        var unsubscribe = unsubscribePath(api.profileOf(email).required("id").asString());

        api.post(unsubscribe, Map.of());
        var afterFirst = confirmSubscription(older).outcome();
        var between = subscribe(email, 3);
        api.post(unsubscribe, Map.of());

        assertThat(afterFirst).isEqualTo("400 INVALID_LINK");
        assertThat(confirmSubscription(between).outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.profileOf(email).has("marketingConsentAt")).isFalse();
        assertThat(confirmSubscription(subscribe(email, 4)).status()).isEqualTo(200);
    }

    @Test
    void an_imported_opt_out_and_an_account_deletion_revoke_the_subscription_links() {
        var owner = api.confirmed(api.aUser(email));
        var beforeImport = subscribe(email, 1);
        api.importCustomers("", "Email,Status\n" + email + ",unsubscribed");
        var afterImport = confirmSubscription(beforeImport).outcome();
        var beforeDeletion = subscribe(email, 2);

        var deletion = api.deleteAccount(owner);

        assertThat(deletion.status()).isEqualTo(204);
        assertThat(afterImport).isEqualTo("400 INVALID_LINK");
        assertThat(confirmSubscription(beforeDeletion).outcome()).isEqualTo("400 INVALID_LINK");
    }

    @Test
    void only_the_replacement_of_an_unconfirmed_address_counts_as_a_correction() {
        var mistyped = api.aUser();
        var mover = api.confirmed(api.aUser());

        for (var user : List.of(mistyped, mover)) {
            changeEmail(user, Api.anAddress(), PASSWORD);
            api.confirm(lastLink(user), user.bearer());
        }

        assertThat(events.about(mistyped.id()))
                .hasAtLeastOneElementOfType(UserEvent.GuestEmailCorrected.class);
        assertThat(events.about(mover.id()))
                .doesNotHaveAnyElementsOfTypes(UserEvent.GuestEmailCorrected.class);
    }

    @Test
    void a_mailbox_gets_five_subscription_links_a_day(@Autowired JdbcClient jdbc) {
        for (int i = 1; i <= 7; i++) {
            subscribe(email, Math.min(i, 5));
        }

        assertThat(
                        jdbc.sql("select count(*) from email_token where email = ?")
                                .param(email)
                                .query(Integer.class)
                                .single())
                .isEqualTo(5);
        assertThat(
                        jdbc.sql("select id from user_account where email = ?")
                                .param(email)
                                .query()
                                .listOfRows())
                .isEmpty();
    }

    @Test
    void the_owner_of_a_known_address_is_notified_and_keeps_the_account() {
        var owner = api.confirmed(api.aUser(email));
        var stranger = api.aUser(email, OTHER_PASSWORD);
        var mover = api.confirmed(api.aUser());
        changeEmail(mover, email, PASSWORD);

        for (var other : List.of(stranger, mover)) {
            var request = (EmailConfirmationRequested) events.requests(other.id()).getLast();
            assertThat(request.taken()).isTrue();
            assertThat(api.confirm(lastLink(other), other.bearer()).outcome())
                    .isEqualTo("409 EMAIL_TAKEN");
        }
        assertThat(idAfterLogin(PASSWORD)).isEqualTo(owner.id());
        assertThat(idAfterLogin(OTHER_PASSWORD)).isEqualTo(stranger.id());
    }

    @Test
    void an_imported_customer_who_signs_up_gets_the_link_that_claims_the_account() {
        api.importCustomers("", "Email\n" + email);
        var imported = api.profileOf(email).required("id").asString();
        var signUp = api.aUser(email);
        assertThat(events.requests(imported))
                .singleElement()
                .isInstanceOf(AccountClaimRequested.class);

        api.put(
                "/api/auth/account-claims",
                Map.of(
                        "token",
                        events.tokens(imported).getLast(),
                        "password",
                        PASSWORD,
                        "name",
                        "Anna"));

        assertThat(idAfterLogin(PASSWORD)).isEqualTo(imported);
        assertIsGuest(signUp);
    }

    @Test
    void the_owner_takes_the_address_from_strangers_who_signed_up_before_and_after() {
        var earlier = api.aUser(email, OTHER_PASSWORD);
        var owner = api.aUser(email);
        var later = api.aUser(email, NEW_PASSWORD);

        assertThat(api.confirm(lastLink(owner), owner.bearer()).outcome()).isEqualTo("204");

        assertThat(api.profileOf(email).required("id").asString()).isEqualTo(owner.id());
        assertThat(idAfterLogin(PASSWORD)).isEqualTo(owner.id());
        assertThat(api.login(email, OTHER_PASSWORD).outcome()).isEqualTo(BAD_CREDENTIALS);
        assertThat(api.login(email, NEW_PASSWORD).outcome()).isEqualTo(BAD_CREDENTIALS);
        assertIsGuest(earlier);
        assertIsGuest(later);
    }

    @Test
    void an_owner_who_signed_up_again_returns_to_the_first_account_with_a_reset() {
        var first = api.confirmed(api.aUser(email));
        var second = api.aUser(email, NEW_PASSWORD);

        api.post("/api/auth/password-resets", Map.of("email", email));
        api.put(
                "/api/auth/password-resets",
                Map.of("token", lastLink(first), "password", NEW_PASSWORD));

        assertThat(idAfterLogin(NEW_PASSWORD)).isEqualTo(first.id());
        assertThat(events.requests(first.id()).getLast()).isInstanceOf(PasswordChanged.class);
        assertIsGuest(second);
    }

    @Test
    void a_forgotten_password_gets_a_login_link_once_the_first_account_is_deleted() {
        var first = api.aUser(email);
        api.aUser(email, OTHER_PASSWORD);
        api.deleteAccount(first);

        api.post("/api/auth/password-resets", Map.of("email", email));

        assertThat(events.loginTokens(email, 1)).hasSize(1);
    }

    @Test
    void an_invitation_follows_the_address_to_the_account_that_confirms_it() {
        invite();
        var invitation = events.tokens(api.profileOf(email).required("id").asString()).getLast();
        var owner = api.aUser(email);

        api.confirm(lastLink(owner), owner.bearer());

        assertThat(
                        api.post(
                                        "/api/staff/acceptances",
                                        Map.of("token", invitation),
                                        owner.bearer())
                                .outcome())
                .isEqualTo("204");
    }

    @Test
    void a_login_to_a_second_account_does_not_clear_wrong_passwords() {
        api.confirmed(api.aUser(email));
        api.aUser(email, OTHER_PASSWORD);

        for (int i = 0; i < 5; i++) {
            assertThat(api.login(email, OTHER_PASSWORD).outcome()).isEqualTo("200");
            api.login(email, "wrong " + i);
        }

        assertThat(api.login(email, PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
    }

    @Test
    void passwords_that_are_chosen_for_an_address_are_limited_like_guesses() {
        var owner = api.confirmed(api.aUser(email));
        var second = api.aUser(email, OTHER_PASSWORD);
        IntStream.range(0, 3).forEach(i -> signUp(email, NEW_PASSWORD + i));

        assertThat(signUp(email, PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(changePassword(second, OTHER_PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(idAfterLogin(PASSWORD)).isEqualTo(owner.id());
    }

    @Test
    void a_new_password_is_confirmed_by_email() {
        var owner = api.confirmed(api.aUser(email));

        changePassword(owner, PASSWORD);

        assertThat(events.requests(owner.id()).getLast())
                .isInstanceOfSatisfying(
                        PasswordChanged.class, it -> assertThat(it.email()).isEqualTo(email));
    }

    @Test
    void the_owner_is_not_alarmed_by_the_new_password_or_the_deletion_of_a_second_account() {
        var owner = api.confirmed(api.aUser(email));
        var second = api.aUser(email, OTHER_PASSWORD);

        changePassword(second, OTHER_PASSWORD);
        var bearer = Api.bearer(api.login(email, NEW_PASSWORD).text("accessToken"));
        api.send("DELETE", "/api/users/me", Api.json(Map.of("password", NEW_PASSWORD)), bearer);

        assertThat(events.requests(second.id())).noneMatch(PasswordChanged.class::isInstance);
        assertThat(((CustomerDeleted) events.about(second.id()).getLast()).sendConfirmation())
                .isNull();
        assertThat(idAfterLogin(PASSWORD)).isEqualTo(owner.id());
    }

    /// Returns what a person sees who uses an address without reading its mailbox.
    private List<String> observationsOf(String address) {
        var seen = new ArrayList<String>();
        // These use up the mailbox's quota only if the address has no confirmed account.
        IntStream.range(0, 10)
                .forEach(_ -> api.post("/api/auth/login-links", Map.of("email", address)));
        observe(seen, () -> signUp(address, OTHER_PASSWORD));
        observe(seen, () -> signUp(address, NEW_PASSWORD));
        observe(seen, () -> signUp(address, NEW_PASSWORD));
        observe(seen, () -> api.login(address, "a wrong one"));
        for (var password : List.of(OTHER_PASSWORD, NEW_PASSWORD)) {
            var bearer =
                    Api.bearer(
                            observe(seen, () -> api.login(address, password)).text("accessToken"));
            observe(seen, () -> api.get("/api/users/me", bearer));
            for (int i = 0; i < 5; i++) {
                observe(seen, () -> api.post("/api/users/me/confirmations", "", bearer));
            }
        }
        var mover = api.confirmed(api.aUser());
        observe(seen, () -> changeEmail(mover, address, PASSWORD));
        return seen;
    }

    private Api.Response observe(List<String> seen, Supplier<Api.Response> request) {
        var responses = new ArrayList<Api.Response>();
        int hashes = encoder.hashesOf(() -> responses.add(request.get()));
        var response = responses.getFirst();
        var identifiers =
                List.of("id", "email", "createdAt", "accessToken", "refreshToken", "traceId");
        var body = response.json() instanceof ObjectNode json ? json.without(identifiers) : "";
        seen.add(response.outcome() + " " + body + ", hashes: " + hashes);
        return response;
    }

    private void assertIsGuest(Account former) {
        assertThat(api.isRevoked(former.accessToken())).isTrue();
        assertThat(events.accountState(former.id()).guest()).isTrue();
    }

    private void invite() {
        api.post(
                "/api/staff",
                Map.of("email", email, "role", "SUPPORT"),
                Api.bearer(api.administratorToken()));
    }

    private Api.Response signUp(String address, String password) {
        return api.post(
                "/api/users", Map.of("email", address, "password", password, "name", "Anna"));
    }

    private Api.Response changeEmail(Account user, String address, String password) {
        return api.post(
                "/api/users/me/email",
                Map.of("email", address, "password", password),
                user.bearer());
    }

    private Api.Response changePassword(Account user, String current) {
        return api.patch(
                "/api/users/me",
                Map.of("password", NEW_PASSWORD, "currentPassword", current),
                user.bearer());
    }

    private String idAfterLogin(String password) {
        var bearer = Api.bearer(api.login(email, password).text("accessToken"));
        return api.get("/api/users/me", bearer).text("id");
    }

    /// Returns the newest of the links that the address has by then.
    private String subscribe(String address, int links) {
        assertThat(api.post("/api/auth/subscriptions", Map.of("email", address)).status())
                .isEqualTo(202);
        return events.subscriptionTokens(address, links).getLast();
    }

    private Api.Response confirmSubscription(String token) {
        return api.put("/api/auth/subscriptions", Map.of("token", token));
    }

    private Api.Response me(Account user) {
        return api.get("/api/users/me", user.bearer());
    }

    private String lastLink(Account user) {
        return events.tokens(user.id()).getLast();
    }

    private String unsubscribePath(String id) {
        return "/api/marketing/unsubscribe?token="
                + events.accountState(id).marketing().unsubscribeToken();
    }
}
