package com.winemall.user.email;

import static com.winemall.user.Api.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.test.TestClock;
import com.winemall.tokens.AccountPeriod;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.UserRepository;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@UserServiceTest
class ConfirmEmailIT {

    private final Api api;
    private final TestClock clock;
    private final JdbcClient jdbc;
    private final UserEvents events;

    ConfirmEmailIT(Api api, TestClock clock, JdbcClient jdbc) {
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void a_confirmation_link_can_be_used_repeatedly() {
        var user = api.aUser();
        assertThat(isConfirmed(user)).isFalse();
        var token = events.tokens(user.id()).getFirst();

        assertThat(confirm(user, token).status()).isEqualTo(204);
        assertThat(confirm(user, token).status()).isEqualTo(204);

        assertThat(isConfirmed(user)).isTrue();
        assertThat(events.requests(user.id()))
                .singleElement()
                .isInstanceOfSatisfying(
                        EmailConfirmationRequested.class,
                        request -> {
                            assertThat(request.email()).isEqualTo(user.email());
                            assertThat(request.previousEmail()).isNull();
                        });
    }

    @Test
    void sign_ups_with_tags_cannot_flood_a_mailbox_or_lock_its_owner_out() {
        var address = Api.anAddress();

        long links =
                IntStream.rangeClosed(0, MailboxQuota.LINKS_MAX)
                        .mapToObj(tag ->
                                api.post(
                                                "/api/users",
                                                Api.signUpOf(address.replace("@", "+" + tag + "@")))
                                        .text("id"))
                        .toList()
                        .stream()
                        .mapToLong(id -> events.tokens(id).size())
                        .sum();

        assertThat(links).isEqualTo(MailboxQuota.LINKS_MAX);
        assertThat(events.tokens(api.aUser(address).id())).hasSize(1);
    }

    @Test
    void a_token_shows_when_the_address_was_confirmed_and_which_mailbox_it_has()
            throws ParseException {
        var one = api.aUser();
        var tagged = api.aUser(one.email().replace("@", "+wine@"));
        clock.advance(Duration.ofMinutes(1));
        List<JWTClaimsSet> tokens = new ArrayList<>();

        for (var user : List.of(one, tagged, api.aUser())) {
            confirm(user, events.tokens(user.id()).getFirst());
            tokens.add(
                    SignedJWT.parse(api.login(user.email(), Api.PASSWORD).text("accessToken"))
                            .getJWTClaimsSet());
        }

        assertThat(tokens.getFirst().getDateClaim("confirmed_at"))
                .isCloseTo(clock.instant(), 1_000);
        assertThat(tokens.getFirst().getClaim("mailbox_hash"))
                .isEqualTo(tokens.get(1).getClaim("mailbox_hash"))
                .isNotEqualTo(tokens.get(2).getClaim("mailbox_hash"));
    }

    /// PostgreSQL would write the address of a violated constraint into its log.
    @Test
    void a_taken_mailbox_is_rejected_without_an_error_of_the_database(
            @Autowired UserRepository users,
            @Autowired ConfirmEmailHandler confirming,
            @Autowired TransactionOperations transaction) {
        var owner = api.aUser();
        confirm(owner, events.tokens(owner.id()).getFirst());
        var tagged = api.aUser(owner.email().replace("@", "+2@"));

        transaction.executeWithoutResult(status -> {
            var user = users.findLockedById(UUID.fromString(tagged.id())).orElseThrow();
            assertThatThrownBy(() -> confirming.confirm(user, new EmailAddress(tagged.email())))
                    .isInstanceOf(EmailTakenException.class);

            assertThat(users.findOneById(user.id().value()))
                    .as("an error would have aborted the transaction")
                    .isPresent();
            status.setRollbackOnly();
        });
    }

    @Test
    void a_password_that_is_not_text_is_rejected() {
        var body =
                "{\"email\":\"%s\",\"name\":\"Anna\",\"password\":\"long enough \\ud800\"}"
                        .formatted(Api.anAddress());

        assertThat(api.post("/api/users", body).outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(api.post("/api/auth/login", body).status()).isBetween(400, 401);
    }

    @Test
    void who_deletes_the_account_and_signs_up_again_does_not_count_in_what_is_open()
            throws ParseException {
        var before = api.aUser();
        confirm(before, events.tokens(before.id()).getFirst());
        assertThat(countsFrom(before.email())).isNull();
        assertThat(api.deleteAccount(before).status()).isEqualTo(204);

        var again = api.aUser(before.email().replace("@", "+again@"));
        confirm(again, events.tokens(again.id()).getFirst());

        assertThat(countsFrom(again.email())).isAfter(clock.instant());
    }

    private @Nullable Instant countsFrom(String email) throws ParseException {
        var token = api.login(email, PASSWORD).text("accessToken");
        var from = SignedJWT.parse(token).getJWTClaimsSet().getDateClaim(AccountPeriod.FROM);
        return from == null ? null : from.toInstant();
    }

    @Test
    void an_invalid_or_expired_link_confirms_nothing() {
        var user = api.aUser();
        var token = events.tokens(user.id()).getFirst();

        assertThat(confirm(user, "never-issued").outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.post("/api/users/confirmations", "{}").outcome())
                .isEqualTo("400 INVALID_REQUEST");
        clock.advance(Duration.ofDays(1));
        assertThat(api.post("/api/users/confirmations", Map.of("token", token)).outcome())
                .isEqualTo("400 INVALID_LINK");
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void a_new_address_replaces_the_old_one_when_it_is_confirmed() {
        var user = api.aUser();
        var email = Api.anAddress();

        assertThat(changeEmail(user, email, PASSWORD).status()).isEqualTo(202);

        assertThat(api.get("/api/users/me", user.bearer()).text("email")).isEqualTo(user.email());
        var request = (EmailConfirmationRequested) events.requests(user.id()).getLast();
        assertThat(request.email()).isEqualTo(email);
        assertThat(request.previousEmail()).isEqualTo(user.email());
        assertThat(confirm(user, events.tokens(user.id()).getLast()).status()).isEqualTo(204);
        assertThat(api.get("/api/users/me", user.bearer()).text("email")).isEqualTo(email);
        assertThat(api.login(email, PASSWORD).status()).isEqualTo(200);
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(events.about(user.id()))
                .contains(
                        new CustomerChanged(
                                new CustomerId(UUID.fromString(user.id())),
                                2,
                                email,
                                "Anna",
                                "ko",
                                clock.instant(),
                                new AccountState(List.of(), false, false, null)));
    }

    @Test
    void a_new_address_is_confirmed_without_a_login_by_the_password_of_its_account() {
        var user = api.aUser();
        var email = Api.anAddress();
        var path = "/api/users/confirmations";
        var signUp = api.post(path, Map.of("token", events.tokens(user.id()).getLast()));
        changeEmail(user, email, PASSWORD);
        var token = events.tokens(user.id()).getLast();

        var asked = api.post(path, Map.of("token", token));
        var guessed = api.post(path, Map.of("token", token, "password", "another password"));

        assertThat(signUp.json().required("askForPassword").asBoolean()).isFalse();
        assertThat(asked.outcome()).isEqualTo("403 LOGIN_REQUIRED");
        assertThat(asked.json().required("askForPassword").asBoolean()).isTrue();
        assertThat(guessed.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(email, PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.post(path, Map.of("token", token, "password", PASSWORD)).status())
                .isEqualTo(204);
        assertThat(api.login(email, PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void a_new_address_needs_the_password_and_must_be_valid() {
        var user = api.aUser();

        assertThat(changeEmail(user, Api.anAddress(), "wrong").outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
        assertThat(changeEmail(user, "anna", PASSWORD).outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(events.requests(user.id())).hasSize(1);
    }

    @Test
    void an_address_taken_before_it_was_confirmed_stays_with_its_owner() {
        var user = api.aUser();
        var email = Api.anAddress();
        changeEmail(user, email, PASSWORD);
        api.confirmed(api.aUser(email));

        assertThat(confirm(user, events.tokens(user.id()).getLast()).outcome())
                .isEqualTo("409 EMAIL_TAKEN");
    }

    @Test
    void a_new_password_invalidates_the_link_for_a_new_address() {
        var user = api.aUser();
        changeEmail(user, Api.anAddress(), PASSWORD);
        api.patch(
                "/api/users/me",
                Map.of("password", "a new password", "currentPassword", PASSWORD),
                user.bearer());

        assertThat(confirm(user, events.tokens(user.id()).getLast()).outcome())
                .isEqualTo("400 INVALID_LINK");
    }

    @Test
    void one_mailbox_confirms_one_account() {
        var id = UUID.randomUUID();
        var first = api.aUser("Kim+1." + id + "@example.test");
        var second = api.aUser("kim+2." + id + "@example.test");

        assertThat(confirm(first, events.tokens(first.id()).getFirst()).status()).isEqualTo(204);
        assertThat(confirm(second, events.tokens(second.id()).getFirst()).outcome())
                .isEqualTo("409 EMAIL_TAKEN");

        assertThat(isConfirmed(second)).isFalse();
    }

    @Test
    void a_mailbox_is_not_flooded_with_links() {
        var user = api.aUser();

        for (int i = 0; i < 7; i++) {
            assertThat(changeEmail(user, user.email(), PASSWORD).status()).isEqualTo(202);
        }

        assertThat(events.requests(user.id())).hasSize(5);
    }

    @Test
    void the_link_is_sent_again_until_it_is_followed() {
        var user = api.aUser();

        assertThat(sendAgain(user).status()).isEqualTo(202);
        assertThat(events.tokens(user.id())).hasSize(2).doesNotHaveDuplicates();
        assertThat(confirm(user, events.tokens(user.id()).getLast()).status()).isEqualTo(204);
        assertThat(sendAgain(user).status()).isEqualTo(202);

        assertThat(events.tokens(user.id())).hasSize(2);
    }

    @Test
    void a_fifth_repetition_is_rejected_with_the_time_to_wait() {
        var user = api.aUser();
        for (int i = 0; i < 4; i++) {
            assertThat(sendAgain(user).status()).isEqualTo(202);
        }

        var rejected = sendAgain(user);

        assertThat(rejected.outcome()).isEqualTo("429 TOO_MANY_REQUESTS");
        assertThat(rejected.header("Retry-After")).isEqualTo("86400");
    }

    @Test
    void a_refreshed_token_says_that_the_address_is_confirmed() throws ParseException {
        var user = api.aUser();
        assertThat(emailVerified(user.accessToken())).isEqualTo(false);
        confirm(user, events.tokens(user.id()).getFirst());

        var refreshed = api.refresh(user.refreshToken()).text("accessToken");

        assertThat(emailVerified(refreshed)).isNull();
    }

    @Test
    void the_other_services_are_notified_that_an_address_is_confirmed() {
        var user = api.aUser();
        assertThat(events.accountState(user.id()).unconfirmed()).isTrue();

        confirm(user, events.tokens(user.id()).getLast());

        assertThat(events.accountState(user.id()).unconfirmed()).isFalse();
    }

    private static @Nullable Object emailVerified(String token) throws ParseException {
        return SignedJWT.parse(token).getJWTClaimsSet().getClaim("email_verified");
    }

    private Api.Response sendAgain(Api.Account user) {
        return api.post("/api/users/me/confirmations", "", user.bearer());
    }

    private Api.Response confirm(Api.Account user, String token) {
        return api.confirm(token, user.bearer());
    }

    private Api.Response changeEmail(Api.Account user, String email, String password) {
        return api.post(
                "/api/users/me/email", Map.of("email", email, "password", password), user.bearer());
    }

    private boolean isConfirmed(Api.Account user) {
        return api.get("/api/users/me", user.bearer()).json().get("emailConfirmed").asBoolean();
    }
}
