package com.winemall.user.email;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.signUpOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.contracts.user.Membership;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.test.TestClock;
import com.winemall.tokens.AccountPeriod;
import com.winemall.user.Api;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.EmailTakenException;
import com.winemall.user.member.MemberRepository;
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
        var member = api.aMember();
        assertThat(isConfirmed(member)).isFalse();
        var token = events.tokens(member.id()).getFirst();

        assertThat(confirm(token).status()).isEqualTo(204);
        assertThat(confirm(token).status()).isEqualTo(204);

        assertThat(isConfirmed(member)).isTrue();
        assertThat(events.requests(member.id()))
                .singleElement()
                .isInstanceOfSatisfying(
                        EmailConfirmationRequested.class,
                        request -> {
                            assertThat(request.email()).isEqualTo(member.email());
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
        assertThat(events.tokens(api.aMember(address).id())).hasSize(1);
    }

    @Test
    void a_token_tells_when_the_address_was_confirmed_and_which_mailbox_it_probably_has()
            throws ParseException {
        var one = api.aMember();
        var dotted = api.aMember(one.email().replace("Anna", "An.na"));
        clock.advance(Duration.ofMinutes(1));
        List<JWTClaimsSet> tokens = new ArrayList<>();

        for (var member : List.of(one, dotted, api.aMember())) {
            confirm(events.tokens(member.id()).getFirst());
            tokens.add(
                    SignedJWT.parse(api.login(member.email(), Api.PASSWORD).text("accessToken"))
                            .getJWTClaimsSet());
        }

        assertThat(tokens.getFirst().getDateClaim("confirmed_at"))
                .isCloseTo(clock.instant(), 1_000);
        assertThat(tokens.getFirst().getClaim("mailbox"))
                .isEqualTo(tokens.get(1).getClaim("mailbox"))
                .isNotEqualTo(tokens.get(2).getClaim("mailbox"));
    }

    /// PostgreSQL would write the address of a violated constraint into its log.
    @Test
    void a_taken_mailbox_is_refused_without_an_error_of_the_database(
            @Autowired MemberRepository members,
            @Autowired ConfirmEmailHandler confirming,
            @Autowired TransactionOperations transaction) {
        var owner = api.aMember();
        confirm(events.tokens(owner.id()).getFirst());
        var tagged = api.aMember(owner.email().replace("@", "+2@"));

        transaction.executeWithoutResult(status -> {
            var member = members.findLockedById(UUID.fromString(tagged.id())).orElseThrow();
            assertThatThrownBy(() -> confirming.confirm(member, new EmailAddress(tagged.email())))
                    .isInstanceOf(EmailTakenException.class);

            assertThat(members.findOneById(member.id().value()))
                    .as("an error would have aborted the transaction")
                    .isPresent();
            status.setRollbackOnly();
        });
    }

    @Test
    void a_password_that_is_not_text_is_refused() {
        var body =
                "{\"email\":\"%s\",\"name\":\"Anna\",\"password\":\"long enough \\ud800\"}"
                        .formatted(Api.anAddress());

        assertThat(api.post("/api/users", body).outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(api.post("/api/auth/login", body).status()).isBetween(400, 401);
    }

    @Test
    void who_leaves_and_joins_again_does_not_count_in_what_is_open() throws ParseException {
        var before = api.aMember();
        confirm(events.tokens(before.id()).getFirst());
        assertThat(countsFrom(before.email())).isNull();
        assertThat(api.leave(before).status()).isEqualTo(204);

        var again = api.aMember(before.email().replace("@", "+again@"));
        confirm(events.tokens(again.id()).getFirst());

        assertThat(countsFrom(again.email())).isAfter(clock.instant());
    }

    private @Nullable Instant countsFrom(String email) throws ParseException {
        var token = api.login(email, PASSWORD).text("accessToken");
        var from = SignedJWT.parse(token).getJWTClaimsSet().getDateClaim(AccountPeriod.FROM);
        return from == null ? null : from.toInstant();
    }

    @Test
    void an_invalid_or_expired_link_confirms_nothing() {
        var member = api.aMember();
        var token = events.tokens(member.id()).getFirst();

        assertThat(confirm("never-issued").outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.post("/api/users/confirmations", "{}").outcome())
                .isEqualTo("400 INVALID_REQUEST");
        clock.advance(Duration.ofDays(1));
        assertThat(confirm(token).outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.login(member.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void a_new_address_replaces_the_old_one_when_it_is_confirmed() {
        var member = api.aMember();
        var email = Api.anAddress();

        assertThat(changeEmail(member, email, PASSWORD).status()).isEqualTo(202);

        assertThat(api.get("/api/users/me", member.bearer()).text("email"))
                .isEqualTo(member.email());
        var request = (EmailConfirmationRequested) events.requests(member.id()).getLast();
        assertThat(request.email()).isEqualTo(email);
        assertThat(request.previousEmail()).isEqualTo(member.email());
        assertThat(confirm(events.tokens(member.id()).getLast()).status()).isEqualTo(204);
        assertThat(api.get("/api/users/me", member.bearer()).text("email")).isEqualTo(email);
        assertThat(api.login(email, PASSWORD).status()).isEqualTo(200);
        assertThat(api.login(member.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(events.about(member.id()).getLast())
                .isEqualTo(
                        new CustomerChanged(
                                new CustomerId(UUID.fromString(member.id())),
                                2,
                                email,
                                "Anna",
                                "ko",
                                clock.instant(),
                                new Membership(List.of(), false, false, null)));
    }

    @Test
    void a_new_address_needs_the_password_and_must_be_free() {
        var member = api.aMember();
        var other = api.aMember();

        assertThat(changeEmail(member, Api.anAddress(), "wrong").outcome())
                .isEqualTo("401 BAD_CREDENTIALS");
        assertThat(changeEmail(member, other.email(), PASSWORD).outcome())
                .isEqualTo("409 EMAIL_TAKEN");
        assertThat(changeEmail(member, "anna", PASSWORD).outcome())
                .isEqualTo("400 INVALID_REQUEST");
        assertThat(events.requests(member.id())).hasSize(1);
    }

    @Test
    void an_address_taken_before_it_was_confirmed_stays_with_its_owner() {
        var member = api.aMember();
        var email = Api.anAddress();
        changeEmail(member, email, PASSWORD);
        api.post("/api/users", signUpOf(email));

        assertThat(confirm(events.tokens(member.id()).getLast()).outcome())
                .isEqualTo("409 EMAIL_TAKEN");
    }

    @Test
    void a_new_password_invalidates_the_link_for_a_new_address() {
        var member = api.aMember();
        changeEmail(member, Api.anAddress(), PASSWORD);
        api.patch(
                "/api/users/me",
                Map.of("password", "a new password", "currentPassword", PASSWORD),
                member.bearer());

        assertThat(confirm(events.tokens(member.id()).getLast()).outcome())
                .isEqualTo("400 INVALID_LINK");
    }

    @Test
    void one_mailbox_confirms_one_account() {
        var id = UUID.randomUUID();
        var first = api.aMember("Kim+1." + id + "@example.test");
        var second = api.aMember("kim+2." + id + "@example.test");

        assertThat(confirm(events.tokens(first.id()).getFirst()).status()).isEqualTo(204);
        assertThat(confirm(events.tokens(second.id()).getFirst()).outcome())
                .isEqualTo("409 EMAIL_TAKEN");

        assertThat(isConfirmed(second)).isFalse();
    }

    @Test
    void a_mailbox_is_not_flooded_with_links() {
        var member = api.aMember();

        for (int i = 0; i < 7; i++) {
            assertThat(changeEmail(member, member.email(), PASSWORD).status()).isEqualTo(202);
        }

        assertThat(events.requests(member.id())).hasSize(5);
    }

    @Test
    void the_link_is_sent_again_until_it_is_followed() {
        var member = api.aMember();

        assertThat(sendAgain(member).status()).isEqualTo(202);
        assertThat(events.tokens(member.id())).hasSize(2).doesNotHaveDuplicates();
        assertThat(confirm(events.tokens(member.id()).getLast()).status()).isEqualTo(204);
        assertThat(sendAgain(member).status()).isEqualTo(202);

        assertThat(events.tokens(member.id())).hasSize(2);
    }

    @Test
    void a_fifth_repetition_is_refused_with_the_time_to_wait() {
        var member = api.aMember();
        for (int i = 0; i < 4; i++) {
            assertThat(sendAgain(member).status()).isEqualTo(202);
        }

        var refused = sendAgain(member);

        assertThat(refused.outcome()).isEqualTo("429 TOO_MANY_REQUESTS");
        assertThat(refused.header("Retry-After")).isEqualTo("86400");
    }

    @Test
    void a_refreshed_token_says_that_the_address_is_confirmed() throws ParseException {
        var member = api.aMember();
        assertThat(emailVerified(member.accessToken())).isEqualTo(false);
        confirm(events.tokens(member.id()).getFirst());

        var refreshed = api.refresh(member.refreshToken()).text("accessToken");

        assertThat(emailVerified(refreshed)).isNull();
    }

    @Test
    void the_other_services_hear_that_an_address_is_confirmed() {
        var member = api.aMember();
        assertThat(events.membership(member.id()).unconfirmed()).isTrue();

        confirm(events.tokens(member.id()).getLast());

        assertThat(events.membership(member.id()).unconfirmed()).isFalse();
    }

    private static @Nullable Object emailVerified(String token) throws ParseException {
        return SignedJWT.parse(token).getJWTClaimsSet().getClaim("email_verified");
    }

    private Api.Answer sendAgain(Api.Account member) {
        return api.post("/api/users/me/confirmations", "", member.bearer());
    }

    private Api.Answer confirm(String token) {
        return api.post("/api/users/confirmations", Map.of("token", token));
    }

    private Api.Answer changeEmail(Api.Account member, String email, String password) {
        return api.post(
                "/api/users/me/email",
                Map.of("email", email, "password", password),
                member.bearer());
    }

    private boolean isConfirmed(Api.Account member) {
        return api.get("/api/users/me", member.bearer()).json().get("emailConfirmed").asBoolean();
    }
}
