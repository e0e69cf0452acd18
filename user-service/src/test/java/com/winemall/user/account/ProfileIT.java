package com.winemall.user.account;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.signUpOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.test.StoredText;
import com.winemall.test.TestClock;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.WatchedEncoder;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class ProfileIT {

    private static final String NEW_PASSWORD = "a new password altogether";

    private final Api api;
    private final JdbcClient jdbc;
    private final WatchedEncoder encoder;
    private final TestClock clock;
    private final UserEvents events;

    ProfileIT(Api api, JdbcClient jdbc, WatchedEncoder encoder, TestClock clock) {
        this.api = api;
        this.jdbc = jdbc;
        this.encoder = encoder;
        this.clock = clock;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void an_administrator_looks_up_many_users_at_once() {
        var one = api.aUser();
        var other = api.aUser();
        var ownId = api.get("/api/users/me", other.bearer()).json().get("id").asString();
        var body =
                Map.of(
                        "emails",
                        List.of(one.email().toUpperCase(Locale.ROOT), "nobody@example.com"),
                        "ids",
                        List.of(ownId));

        var found = api.post("/api/users/lookups", body, bearer(api.administratorToken()));

        assertThat(found.json().findValuesAsString("email"))
                .containsExactlyInAnyOrder(one.email(), other.email());
        assertThat(api.post("/api/users/lookups", body, one.bearer()).status()).isEqualTo(403);
    }

    @Test
    void staff_find_a_user_by_address() {
        var user = api.aUser();
        var staff = bearer(api.administratorToken());
        var path = "/api/users?email=";

        var found = api.get(path + user.email().toUpperCase(Locale.ROOT), staff);

        assertThat(found.json())
                .singleElement()
                .isEqualTo(api.get("/api/users/me", user.bearer()).json());
        assertThat(api.get(path + "no." + user.email(), staff).json()).isEmpty();
        assertThat(api.get(path + user.email(), user.bearer()).status()).isEqualTo(403);
    }

    @Test
    void staff_find_users_by_parts_of_name_or_address() {
        var family = UUID.randomUUID().toString().substring(0, 8);
        var exact = api.aUser();
        var longer = api.aUser();
        api.patch("/api/users/me", Map.of("name", "Seo Yeon " + family), exact.bearer());
        api.patch("/api/users/me", Map.of("name", "Seo Yeon " + family + " 서연"), longer.bearer());

        assertThat(found("seo yeon " + family)).containsExactly(exact.email(), longer.email());
        assertThat(found(family + " SEOYEON")).containsExactly(longer.email(), exact.email());
        assertThat(found("서연 " + family)).containsExactly(longer.email());
        assertThat(found(exact.email().substring(1))).containsExactly(exact.email());
        assertThat(found("s_o% " + family)).isEmpty();
        assertThat(api.get("/api/users/search?q=+", bearer(api.administratorToken())).status())
                .isEqualTo(400);
        assertThat(api.get("/api/users/search?q=seo", exact.bearer()).status()).isEqualTo(403);
    }

    private List<String> found(String words) {
        var path = "/api/users/search?q=" + URLEncoder.encode(words, StandardCharsets.UTF_8);
        return api.get(path, bearer(api.administratorToken())).json().findValuesAsString("email");
    }

    @Test
    void a_changed_name_and_language_are_published_once() {
        var user = api.aUser();

        var changed =
                api.patch(
                        "/api/users/me",
                        Map.of("name", "Bora '; --", "locale", "en"),
                        user.bearer());

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.json()).isEqualTo(api.get("/api/users/me", user.bearer()).json());
        assertThat(changed.text("name")).isEqualTo("Bora '; --");
        assertThat(changed.text("locale")).isEqualTo("en");
        assertThat(eventsOf(user))
                .filteredOn(CustomerChanged.class::isInstance)
                .containsExactly(
                        new CustomerChanged(
                                idOf(user),
                                2,
                                user.email(),
                                "Bora '; --",
                                "en",
                                clock.instant(),
                                new AccountState(List.of(), false, true, null)));
    }

    @Test
    void a_language_is_only_a_default_until_the_user_chooses_one() {
        var user = api.aUser();
        var administrator = api.get("/api/users/me", bearer(api.administratorToken()));

        var renamed = api.patch("/api/users/me", Map.of("name", "Bora"), user.bearer());
        var chosen = api.patch("/api/users/me", Map.of("locale", "ko"), user.bearer());

        assertThat(administrator.text("localeIsDefault")).isEqualTo("true");
        assertThat(renamed.text("localeIsDefault")).isEqualTo("true");
        assertThat(chosen.json().has("localeIsDefault")).isFalse();
    }

    @Test
    void absent_and_equal_fields_change_nothing() {
        var user = api.aUser();

        var onlyName = api.patch("/api/users/me", Map.of("name", "Bora"), user.bearer());
        var nothing = api.patch("/api/users/me", "{}", user.bearer());
        var both = Map.of("name", "Bora", "locale", "ko");
        var first = api.patch("/api/users/me", both, user.bearer());
        var same = api.patch("/api/users/me", both, user.bearer());

        assertThat(onlyName.text("locale")).isEqualTo("ko");
        assertThat(nothing.json()).isEqualTo(onlyName.json());
        assertThat(same.json()).isEqualTo(first.json());
        assertThat(eventsOf(user)).extracting(UserEvent::version).containsExactly(1L, 2L, 3L);
    }

    @Test
    void concurrent_changes_are_applied_one_after_the_other() {
        var user = api.aUser();

        var responses =
                AtOnce.run(
                        8,
                        number ->
                                api.patch(
                                        "/api/users/me",
                                        Map.of("name", "Name " + number),
                                        user.bearer()));

        assertThat(responses).extracting(Api.Response::status).containsOnly(200);
        assertThat(eventsOf(user))
                .extracting(UserEvent::version)
                .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 9).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "name | {`name`:null}",
                "locale | {`locale`:null}",
                "password | {`password`:null}",
                "email | {`name`:`Bora`,`email`:`x@y.kr`}",
                "grade | {`grade`:`VIP`}",
                "nickname | {`nickname`:`B`}",
                "name | {`name`:``}",
                "name | {`name`:`a\\nb`}",
                "locale | {`locale`:`la`}",
                "password | {`password`:`short`,`currentPassword`:`x`}",
                "currentPassword | {`password`:`a new password`}",
                "currentPassword | {`password`:`a new password`,`currentPassword`:``}",
                "body | []"
            })
    void an_invalid_change_is_rejected_with_its_fields(String field, String body) {
        var user = api.aUser();

        var response = api.patch("/api/users/me", body.replace('`', '"'), user.bearer());

        assertThat(response.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(response.json().at("/errors/0/field").asString()).isEqualTo(field);
    }

    @Test
    void an_empty_body_changes_nothing() {
        var user = api.aUser();

        var response = api.send("PATCH", "/api/users/me", BodyPublishers.noBody(), user.bearer());

        assertThat(response.outcome()).isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void a_new_password_ends_every_login() {
        var user = api.aUser();
        var elsewhere = api.login(user.email(), PASSWORD).text("refreshToken");

        var changed =
                api.patch(
                        "/api/users/me",
                        Map.of("password", NEW_PASSWORD, "currentPassword", PASSWORD),
                        user.bearer());

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.body()).doesNotContain("password");
        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(elsewhere).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.isRevoked(user.accessToken())).isTrue();
        assertThat(api.isRevoked(api.login(user.email(), NEW_PASSWORD).text("accessToken")))
                .isFalse();
        assertThat(eventsOf(user)).as("a password is not published").hasSize(1);
    }

    @Test
    void a_wrong_current_password_changes_nothing_at_all() {
        var user = api.aUser();

        var response =
                api.patch(
                        "/api/users/me",
                        Map.of(
                                "name",
                                "Mallory",
                                "password",
                                NEW_PASSWORD,
                                "currentPassword",
                                "wrong"),
                        user.bearer());

        assertThat(response.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.get("/api/users/me", user.bearer()).text("name")).isEqualTo("Anna");
        assertThat(api.refresh(user.refreshToken()).status()).isEqualTo(200);
        assertThat(api.login(user.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void wrong_current_passwords_count_like_wrong_logins() {
        var user = api.aUser();
        var guess = Map.of("password", NEW_PASSWORD, "currentPassword", "wrong");
        for (int i = 0; i < 5; i++) {
            assertThat(api.patch("/api/users/me", guess, user.bearer()).outcome())
                    .isEqualTo("401 BAD_CREDENTIALS");
        }

        var locked =
                api.patch(
                        "/api/users/me",
                        Map.of("password", NEW_PASSWORD, "currentPassword", PASSWORD),
                        user.bearer());

        assertThat(locked.outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(locked.header("Retry-After")).isEqualTo("30");
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(api.patch("/api/users/me", Map.of("name", "Bora"), user.bearer()).status())
                .as("a change without a password is not limited")
                .isEqualTo(200);
    }

    @Test
    void a_password_that_changed_during_the_comparison_is_rejected() {
        var user = api.aUser();
        encoder.interrupt(() ->
                assertThat(
                                api.patch(
                                                "/api/users/me",
                                                Map.of(
                                                        "password",
                                                        NEW_PASSWORD,
                                                        "currentPassword",
                                                        PASSWORD),
                                                user.bearer())
                                        .status())
                        .isEqualTo(200));

        var late =
                api.patch(
                        "/api/users/me",
                        Map.of("password", "yet another one", "currentPassword", PASSWORD),
                        user.bearer());

        assertThat(late.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), NEW_PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void a_user_deletes_the_account_and_the_event_is_published_once() {
        var user = api.aUser();

        var deletion = api.deleteAccount(user);

        assertThat(deletion.status()).isEqualTo(204);
        assertThat(deletion.body()).isEmpty();
        assertThat(api.get("/api/users/me", user.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.patch("/api/users/me", Map.of("name", "B"), user.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(
                        api.patch(
                                        "/api/users/me",
                                        Map.of(
                                                "password",
                                                NEW_PASSWORD,
                                                "currentPassword",
                                                PASSWORD),
                                        user.bearer())
                                .outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.deleteAccount(user).outcome()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.refresh(user.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(user.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(eventsOf(user))
                .filteredOn(event -> !(event instanceof CustomerRegistered))
                .singleElement()
                .isInstanceOfSatisfying(
                        CustomerDeleted.class,
                        event -> {
                            assertThat(event)
                                    .usingRecursiveComparison()
                                    .ignoringFields("contact")
                                    .isEqualTo(
                                            new CustomerDeleted(
                                                    idOf(user), 2, clock.instant(), null, true));
                            assertThat(event.contact().email()).isEqualTo(user.email());
                        });
        assertThat(rowsOf(user)).isZero();
    }

    @Test
    void the_address_of_a_deleted_user_is_free_for_another_account() {
        var user = api.aUser();
        api.deleteAccount(user);

        var next = api.post("/api/users", signUpOf(user.email()));

        assertThat(next.status()).isEqualTo(201);
        assertThat(next.text("id")).isNotEqualTo(user.id());
        assertThat(api.get("/api/users/me", user.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
    }

    @Test
    void account_deletion_revokes_the_access_tokens_and_a_new_name_does_not() {
        var user = api.aUser();
        api.patch("/api/users/me", Map.of("name", "Another"), user.bearer());
        var newer = api.login(user.email(), PASSWORD).text("accessToken");
        assertThat(api.isRevoked(user.accessToken())).isFalse();

        assertThat(api.deleteAccount(user).status()).isEqualTo(204);

        assertThat(List.of(user.accessToken(), newer)).allMatch(api::isRevoked);
    }

    @Test
    void account_deletion_needs_the_password() {
        var user = api.aUser();

        var without = api.delete("/api/users/me", user.bearer());
        var wrong =
                api.send(
                        "DELETE",
                        "/api/users/me",
                        BodyPublishers.ofString("{\"password\":\"wrong\"}"),
                        user.bearer());

        assertThat(without.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(wrong.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.get("/api/users/me", user.bearer()).status()).isEqualTo(200);
        assertThat(eventsOf(user)).hasSize(1);
    }

    @Test
    void concurrent_account_deletions_have_one_effect() {
        var user = api.aUser();

        var responses = AtOnce.run(6, _ -> api.deleteAccount(user));

        assertThat(responses.stream().map(Api.Response::outcome))
                .containsOnlyOnce("204")
                .isSubsetOf("204", "401 UNAUTHENTICATED", "401 BAD_CREDENTIALS");
        assertThat(eventsOf(user)).filteredOn(CustomerDeleted.class::isInstance).hasSize(1);
    }

    @Test
    void a_profile_is_visible_to_its_owner_and_to_administrators() {
        var user = api.aUser();
        var other = api.aUser();
        var administrator = bearer(api.administratorToken());
        var path = "/api/users/" + user.id();

        assertThat(api.get(path, user.bearer()).text("email")).isEqualTo(user.email());
        assertThat(api.get(path, administrator).text("email")).isEqualTo(user.email());
        assertThat(api.get(path, other.bearer()).outcome()).isEqualTo("404 NOT_FOUND");
        assertThat(api.get("/api/users/" + UUID.randomUUID(), administrator).outcome())
                .isEqualTo("404 NOT_FOUND");
        assertThat(api.get("/api/users/not-an-id", user.bearer()).outcome())
                .isEqualTo("400 INVALID_REQUEST");
        assertThat(api.post("/api/users/me", "{}", user.bearer()).outcome())
                .isEqualTo("405 METHOD_NOT_ALLOWED");
    }

    @Test
    void the_deletion_event_has_the_next_version() {
        var user = api.aUser();
        api.patch("/api/users/me", Map.of("name", "Bora"), user.bearer());
        clock.advance(Duration.ofSeconds(1));

        api.deleteAccount(user);

        assertThat(eventsOf(user)).extracting(UserEvent::version).containsExactly(1L, 2L, 3L);
    }

    @Test
    void no_table_has_the_address_of_a_deleted_user() {
        var email = Api.anAddress();
        String[] key = {"Idempotency-Key", UUID.randomUUID().toString()};
        var id = api.post("/api/users", Api.signUpOf(email), key).text("id");
        var token = api.login(email, PASSWORD).text("accessToken");
        jdbc.sql(
                        """
                        insert into dead_letter (
                            id, topic, consumer, record_partition, record_offset, record_sent_at,
                            headers, payload, error, attempts, dead_lettered_at, status)
                        values (gen_random_uuid(), 'order.events', 'vip', 0, 0, now(),
                                '{}', convert_to(?, 'UTF8'), 'a test', 1, now(), 'DISCARDED')
                        """)
                .param(id + " " + email)
                .update();
        assertThat(StoredText.tablesWith(email, jdbc)).contains("idempotency_key", "dead_letter");

        assertThat(api.deleteAccount(new Api.Account(id, email, token, "")).status())
                .isEqualTo(204);

        await().untilAsserted(() -> assertThat(StoredText.tablesWith(email, jdbc)).isEmpty());
        assertThat(api.post("/api/users", Api.signUpOf(email), key).outcome())
                .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    }

    private List<UserEvent> eventsOf(Api.Account user) {
        return events.about(user.id());
    }

    private int rowsOf(Api.Account user) {
        return jdbc.sql(
                        """
                        select (select count(*) from user_account where id = :id)
                             + (select count(*) from refresh_family where customer_id = :id)
                        """)
                .param("id", UUID.fromString(user.id()))
                .query(Integer.class)
                .single();
    }

    private static CustomerId idOf(Api.Account user) {
        return new CustomerId(UUID.fromString(user.id()));
    }
}
