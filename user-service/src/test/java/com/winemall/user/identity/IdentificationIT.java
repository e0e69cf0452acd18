package com.winemall.user.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.contracts.CustomerId;
import com.winemall.test.TestClock;
import com.winemall.tokens.AccountPeriod;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import com.winemall.user.session.RevocationRepository;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@UserServiceTest
class IdentificationIT {

    private final Api api;
    private final JdbcClient jdbc;
    private final TestClock clock;

    IdentificationIT(Api api, JdbcClient jdbc, TestClock clock) {
        this.api = api;
        this.clock = clock;
        this.jdbc = jdbc;
    }

    @Test
    void an_identified_adult_gets_tokens_that_say_so() throws ParseException {
        var user = api.aUser();
        assertThat(isAdult(user)).isFalse();
        var window = api.get("/api/users/me/identification", user.bearer());
        assertThat(window.status()).isEqualTo(200);

        var identified = identify(user, "tok_adult");

        assertThat(identified.status()).isEqualTo(200);
        assertThat(identified.text("id")).isEqualTo(user.id());
        assertThat(isAdult(user)).isTrue();
        var token = SignedJWT.parse(api.refresh(user.refreshToken()).text("accessToken"));
        assertThat(token.getJWTClaimsSet().getBooleanClaim("adult")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "tok_minor,       403 UNDER_AGE",
        "tok_unavailable, 503 SERVICE_UNAVAILABLE",
        "tok_unknown,     400 INVALID_REQUEST"
    })
    void a_failed_identification_stores_no_identity(String token, String outcome) {
        var user = api.aUser();

        assertThat(identify(user, token).outcome()).isEqualTo(outcome);

        assertThat(isAdult(user)).isFalse();
        assertThat(identities(user)).isZero();
    }

    @Test
    void a_start_without_the_simulator_revokes_only_its_verifications(
            @Autowired SimulatedAgeCheckJob withSimulator,
            @Autowired IdentifiedPersonRepository people,
            @Autowired RevocationRepository revocations,
            @Autowired TransactionOperations transaction)
            throws ParseException {
        var simulated = api.aUser();
        var unrecorded = api.aUser();
        var real = api.aUser();
        identify(simulated, "tok_adult");
        identify(unrecorded, "tok_adult");
        jdbc.sql("update user_account set age_check_simulated = null where id = ?::uuid")
                .param(unrecorded.id())
                .update();
        people.identify(new CustomerId(UUID.fromString(real.id())), real.id(), false);
        withSimulator.load();
        var duringTrial = api.refresh(simulated.refreshToken());

        new SimulatedAgeCheckJob(Optional.empty(), revocations, jdbc, transaction).load();

        assertThat(
                        SignedJWT.parse(duringTrial.text("accessToken"))
                                .getJWTClaimsSet()
                                .getClaim("adult"))
                .isEqualTo(true);
        assertThat(api.isRevoked(duringTrial.text("accessToken"))).isTrue();
        var live = api.refresh(duringTrial.text("refreshToken")).text("accessToken");
        assertThat(api.isRevoked(live)).isFalse();
        assertThat(SignedJWT.parse(live).getJWTClaimsSet().getClaim("adult")).isNull();
        assertThat(List.of(identities(simulated), identities(unrecorded), identities(real)))
                .containsExactly(0, 0, 1);
        assertThat(isAdult(real)).isTrue();
    }

    @Test
    void two_accounts_of_one_person_have_the_same_identity() {
        var person = "tok_adult:" + UUID.randomUUID();
        var first = api.aUser();
        var second = api.aUser();

        identify(first, person);
        identify(second, person);

        assertThat(identity(first)).isEqualTo(identity(second));
    }

    @Test
    void an_account_stays_with_the_person_who_was_identified_first() {
        var user = api.aUser();
        identify(user, "tok_adult:kim");
        var identity = identity(user);

        assertThat(identify(user, "tok_adult:lee").status()).isEqualTo(200);

        assertThat(identity(user)).isEqualTo(identity);
    }

    @Test
    void of_several_accounts_of_one_person_one_counts_at_any_time() throws ParseException {
        var person = "tok_adult:" + UUID.randomUUID();
        var first = api.aUser();
        identify(first, person);
        assertThat(period(first)).isEqualTo(AccountPeriod.UNLIMITED);

        var second = api.aUser();
        identify(second, person);

        // When all access tokens of the first account that were issued before the change have
        // expired.
        var change = clock.instant().plus(Duration.ofMinutes(15)).truncatedTo(ChronoUnit.SECONDS);
        assertThat(period(first)).isEqualTo(new AccountPeriod(null, change));
        assertThat(period(second)).isEqualTo(new AccountPeriod(change, null));
    }

    @Test
    void a_person_who_deleted_the_account_and_signed_up_again_is_recognised()
            throws ParseException {
        var person = "tok_adult:" + UUID.randomUUID();
        var before = api.aUser();
        identify(before, person);
        assertThat(api.deleteAccount(before).status()).isEqualTo(204);

        var again = api.aUser();
        identify(again, person);

        assertThat(period(again).from()).isAfter(clock.instant());
    }

    private AccountPeriod period(Api.Account user) throws ParseException {
        var token = api.login(user.email(), Api.PASSWORD).text("accessToken");
        var claims = SignedJWT.parse(token).getJWTClaimsSet();
        return new AccountPeriod(
                instant(claims.getDateClaim(AccountPeriod.FROM)),
                instant(claims.getDateClaim(AccountPeriod.UNTIL)));
    }

    private static @Nullable Instant instant(@Nullable Date date) {
        return date == null ? null : date.toInstant();
    }

    private Api.Response identify(Api.Account user, String token) {
        return api.post("/api/users/me/identification", Map.of("token", token), user.bearer());
    }

    private boolean isAdult(Api.Account user) {
        return api.get("/api/users/me", user.bearer()).json().get("adult").asBoolean();
    }

    private int identities(Api.Account user) {
        return jdbc.sql("select count(identity_hash) from user_account where id = :id")
                .param("id", UUID.fromString(user.id()))
                .query(Integer.class)
                .single();
    }

    private byte[] identity(Api.Account user) {
        return jdbc.sql("select identity_hash from user_account where id = :id")
                .param("id", UUID.fromString(user.id()))
                .query(byte[].class)
                .single();
    }
}
