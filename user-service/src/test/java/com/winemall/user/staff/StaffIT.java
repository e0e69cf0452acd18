package com.winemall.user.staff;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.SignedJWT;
import com.winemall.test.LockWaits;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;

@UserServiceTest
class StaffIT {

    private final Api api;
    private final JdbcClient jdbc;
    private final UserEvents events;
    private final String[] admin;

    StaffIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
        this.events = new UserEvents(jdbc);
        this.admin = bearer(api.administratorToken());
    }

    @BeforeEach
    void keep_only_the_first_administrator() {
        jdbc.sql(
                        """
                        update user_account
                        set role = 'CUSTOMER'
                        where role <> 'CUSTOMER' and email <> 'admin@winemall.local'
                        """)
                .update();
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void a_lost_role_revokes_the_access_tokens_and_a_first_one_does_not() {
        var user = api.aUser();
        invite(user.email(), "CELLAR");
        accept(user, events.tokens(user.id()).getLast());
        var asStaff = api.login(user.email(), PASSWORD).text("accessToken");
        assertThat(api.isRevoked(user.accessToken())).isFalse();

        assertThat(api.delete("/api/staff/" + user.id(), admin).status()).isEqualTo(204);

        assertThat(api.isRevoked(asStaff)).isTrue();
        assertThat(api.isRevoked(api.login(user.email(), PASSWORD).text("accessToken"))).isFalse();
    }

    @Test
    void an_invited_user_gets_the_role_by_following_the_link() throws ParseException {
        var user = api.aUser();

        var invited = invite(user.email(), "CELLAR");

        assertThat(invited.status()).isEqualTo(201);
        assertThat(invited.text("id")).isEqualTo(user.id());
        assertThat(staff(user.id()).get("status").asString()).isEqualTo("INVITED");
        assertThat(rolesAfterRefresh(user)).containsExactly("CUSTOMER");

        var token = events.tokens(user.id()).getLast();
        assertThat(accept(user, token).status()).isEqualTo(204);

        var again = api.login(user.email(), PASSWORD).text("accessToken");
        assertThat(roles(again)).containsExactly("CUSTOMER", "CELLAR");
        assertThat(staff(user.id()).get("status").asString()).isEqualTo("ACTIVE");
        assertThat(accept(user, token).outcome()).isEqualTo("400 INVALID_LINK");
        var change = api.get("/api/staff/changes?size=1", admin).json().at("/content/0");
        assertThat(change.get("userId").asString()).isEqualTo(user.id());
        assertThat(change.get("from").asString()).isEqualTo("CUSTOMER");
        assertThat(change.get("to").asString()).isEqualTo("CELLAR");
        assertThat(change.get("changedByEmail").asString()).isEqualTo("admin@winemall.local");
    }

    @Test
    void another_role_does_not_undo_what_the_user_changes_meanwhile(
            @Autowired TransactionOperations transaction) {
        var user = anAdministrator();

        var invited =
                transaction.execute(_ -> {
                    jdbc.sql("update user_account set name = 'Renamed' where id = ?::uuid")
                            .param(user.id())
                            .update();
                    var inviting =
                            CompletableFuture.supplyAsync(() -> invite(user.email(), "CELLAR"));
                    await().until(() -> LockWaits.exist(jdbc));
                    return inviting;
                });

        assertThat(invited.join().status()).isEqualTo(201);
        var profile = api.get("/api/users/" + user.id(), admin);
        assertThat(profile.text("role")).isEqualTo("CELLAR");
        assertThat(profile.text("name")).isEqualTo("Renamed");
    }

    @Test
    void the_cellar_sees_who_a_customer_is() {
        var colleague = api.aUser();
        var customer = api.aUser();
        invite(colleague.email(), "CELLAR");
        accept(colleague, events.tokens(colleague.id()).getLast());
        var login = api.login(colleague.email(), PASSWORD).text("accessToken");

        var profile = api.get("/api/users/" + customer.id(), bearer(login));

        assertThat(profile.text("email")).isEqualTo(customer.email());
    }

    @Test
    void the_link_is_for_the_invited_account_only() {
        var user = api.aUser();
        var stranger = api.aUser();
        invite(user.email(), "ADMIN");

        var response = accept(stranger, events.tokens(user.id()).getLast());

        assertThat(response.outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(api.get("/api/users/me", stranger.bearer()).text("role")).isEqualTo("CUSTOMER");
    }

    @Test
    void an_address_without_an_account_gets_one_whose_password_the_owner_sets() {
        var email = Api.anAddress();

        var id = invite(email, "SUPPORT").text("id");

        var invitation = events.tokens(id).getLast();
        api.post("/api/auth/password-resets", Map.of("email", email));
        var reset = Map.of("token", events.tokens(id).getLast(), "password", PASSWORD);
        assertThat(api.send("PUT", "/api/auth/password-resets", Api.json(reset)).status())
                .isEqualTo(200);
        var login = api.login(email, PASSWORD).text("accessToken");
        var accepted =
                api.post("/api/staff/acceptances", Map.of("token", invitation), bearer(login));
        assertThat(accepted.status()).isEqualTo(204);
        var profile = api.get("/api/users/me", bearer(login));
        assertThat(profile.text("role")).isEqualTo("SUPPORT");
        assertThat(profile.text("localeIsDefault")).isEqualTo("true");
    }

    @Test
    void the_last_administrator_stays() {
        var id = api.get("/api/users/me", admin).text("id");

        assertThat(remove(id).outcome()).isEqualTo("409 LAST_ADMINISTRATOR");
        assertThat(invite("admin@winemall.local", "CELLAR").outcome())
                .isEqualTo("409 LAST_ADMINISTRATOR");
        var deleting = Api.json(Map.of("password", "winemall-admin"));
        assertThat(api.send("DELETE", "/api/users/me", deleting, admin).outcome())
                .isEqualTo("409 LAST_ADMINISTRATOR");

        assertThat(api.get("/api/users/me", admin).text("role")).isEqualTo("ADMIN");
    }

    @Test
    void of_two_administrators_who_delete_their_accounts_at_the_same_time_one_stays() {
        var deleting = List.of(anAdministrator(), anAdministrator());
        setRoleOfTheFirst("CUSTOMER");
        try {
            var outcomes =
                    AtOnce.run(2, number -> api.deleteAccount(deleting.get(number)).outcome());

            assertThat(outcomes).containsExactlyInAnyOrder("204", "409 LAST_ADMINISTRATOR");
        } finally {
            setRoleOfTheFirst("ADMIN");
        }
    }

    private void setRoleOfTheFirst(String role) {
        jdbc.sql("update user_account set role = :role where email = 'admin@winemall.local'")
                .param("role", role)
                .update();
    }

    @Test
    void a_former_administrator_cannot_change_roles_with_an_old_token() {
        var former = anAdministrator();
        remove(former.id());

        var invitation = Map.of("email", former.email(), "role", "ADMIN");

        assertThat(api.post("/api/staff", invitation, former.bearer()).outcome())
                .isEqualTo("403 FORBIDDEN");
        assertThat(remove(former.id(), former.bearer()).outcome()).isEqualTo("403 FORBIDDEN");
    }

    @Test
    void the_invitations_of_an_administrator_end_with_a_lesser_role() {
        var former = anAdministrator();
        var user = api.aUser();
        api.post("/api/staff", Map.of("email", user.email(), "role", "ADMIN"), former.bearer());
        var token = events.tokens(user.id()).getLast();

        invite(former.email(), "SUPPORT");

        assertThat(accept(user, token).outcome()).isEqualTo("400 INVALID_LINK");
    }

    @Test
    void removing_a_role_or_an_invitation_twice_has_one_effect() {
        var user = api.aUser();
        invite(user.email(), "CELLAR");
        var token = events.tokens(user.id()).getLast();

        assertThat(remove(user.id()).status()).isEqualTo(204);
        assertThat(accept(user, token).outcome()).isEqualTo("400 INVALID_LINK");
        assertThat(remove(user.id()).outcome()).isEqualTo("404 NOT_FOUND");
        assertThat(remove(UUID.randomUUID().toString()).outcome()).isEqualTo("404 NOT_FOUND");
    }

    @Test
    void a_staff_member_gets_another_role_at_once() {
        var user = anAdministrator();

        assertThat(invite(user.email(), "SUPPORT").text("status")).isEqualTo("ACTIVE");

        assertThat(api.get("/api/users/me", user.bearer()).text("role")).isEqualTo("SUPPORT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"email\":\"a@example.test\",\"role\":\"CUSTOMER\"}",
                "{\"email\":\"a@example.test\",\"role\":\"BARON\"}",
                "{\"email\":\"a@example.test\"}",
                "{\"email\":\"a\",\"role\":\"CELLAR\"}"
            })
    void an_invalid_invitation_is_rejected(String body) {
        assertThat(api.post("/api/staff", body, admin).outcome()).isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void only_administrators_see_and_change_the_staff() {
        var user = api.aUser();
        var invitation = Map.of("email", user.email(), "role", "ADMIN");

        assertThat(api.get("/api/staff", user.bearer()).outcome()).isEqualTo("403 FORBIDDEN");
        assertThat(api.post("/api/staff", invitation, user.bearer()).outcome())
                .isEqualTo("403 FORBIDDEN");
        assertThat(remove(user.id(), user.bearer()).outcome()).isEqualTo("403 FORBIDDEN");
    }

    /// An administrator, with an access token that has the role.
    private Api.Account anAdministrator() {
        var user = api.aUser();
        invite(user.email(), "ADMIN");
        accept(user, events.tokens(user.id()).getLast());
        var tokens = api.login(user.email(), PASSWORD);
        return new Api.Account(
                user.id(), user.email(), tokens.text("accessToken"), tokens.text("refreshToken"));
    }

    private Api.Response invite(String email, String role) {
        return api.post("/api/staff", Map.of("email", email, "role", role), admin);
    }

    private Api.Response accept(Api.Account user, String token) {
        return api.post("/api/staff/acceptances", Map.of("token", token), user.bearer());
    }

    private Api.Response remove(String id) {
        return remove(id, admin);
    }

    private Api.Response remove(String id, String... caller) {
        return api.delete("/api/staff/" + id, caller);
    }

    private JsonNode staff(String id) {
        return api.get("/api/staff?size=100", admin)
                .json()
                .get("content")
                .valueStream()
                .filter(one -> one.get("id").asString().equals(id))
                .findAny()
                .orElseThrow();
    }

    private List<String> rolesAfterRefresh(Api.Account user) throws ParseException {
        return roles(api.refresh(user.refreshToken()).text("accessToken"));
    }

    private static List<String> roles(String token) throws ParseException {
        return SignedJWT.parse(token).getJWTClaimsSet().getStringListClaim("roles");
    }
}
