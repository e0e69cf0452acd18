package com.winemall.user.account;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.signUpOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.Membership;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerLeft;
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
    void an_administrator_looks_up_many_members_at_once() {
        var one = api.aMember();
        var other = api.aMember();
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
    void staff_find_a_member_by_address() {
        var member = api.aMember();
        var staff = bearer(api.administratorToken());
        var path = "/api/users?email=";

        var found = api.get(path + member.email().toUpperCase(Locale.ROOT), staff);

        assertThat(found.json())
                .singleElement()
                .isEqualTo(api.get("/api/users/me", member.bearer()).json());
        assertThat(api.get(path + "no." + member.email(), staff).json()).isEmpty();
        assertThat(api.get(path + member.email(), member.bearer()).status()).isEqualTo(403);
    }

    @Test
    void staff_find_members_by_parts_of_name_or_address() {
        var family = UUID.randomUUID().toString().substring(0, 8);
        var exact = api.aMember();
        var longer = api.aMember();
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
        var member = api.aMember();

        var changed =
                api.patch(
                        "/api/users/me",
                        Map.of("name", "Bora '; --", "locale", "en"),
                        member.bearer());

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.json()).isEqualTo(api.get("/api/users/me", member.bearer()).json());
        assertThat(changed.text("name")).isEqualTo("Bora '; --");
        assertThat(changed.text("locale")).isEqualTo("en");
        assertThat(eventsOf(member))
                .filteredOn(CustomerChanged.class::isInstance)
                .containsExactly(
                        new CustomerChanged(
                                idOf(member),
                                2,
                                member.email(),
                                "Bora '; --",
                                "en",
                                clock.instant(),
                                new Membership(List.of(), false, true, null)));
    }

    @Test
    void a_language_is_only_a_default_until_the_member_chooses_one() {
        var member = api.aMember();
        var administrator = api.get("/api/users/me", bearer(api.administratorToken()));

        var renamed = api.patch("/api/users/me", Map.of("name", "Bora"), member.bearer());
        var chosen = api.patch("/api/users/me", Map.of("locale", "ko"), member.bearer());

        assertThat(administrator.text("localeIsDefault")).isEqualTo("true");
        assertThat(renamed.text("localeIsDefault")).isEqualTo("true");
        assertThat(chosen.json().has("localeIsDefault")).isFalse();
    }

    @Test
    void absent_and_equal_fields_change_nothing() {
        var member = api.aMember();

        var onlyName = api.patch("/api/users/me", Map.of("name", "Bora"), member.bearer());
        var nothing = api.patch("/api/users/me", "{}", member.bearer());
        var both = Map.of("name", "Bora", "locale", "ko");
        var first = api.patch("/api/users/me", both, member.bearer());
        var same = api.patch("/api/users/me", both, member.bearer());

        assertThat(onlyName.text("locale")).isEqualTo("ko");
        assertThat(nothing.json()).isEqualTo(onlyName.json());
        assertThat(same.json()).isEqualTo(first.json());
        assertThat(eventsOf(member)).extracting(UserEvent::version).containsExactly(1L, 2L, 3L);
    }

    @Test
    void concurrent_changes_are_applied_one_after_the_other() {
        var member = api.aMember();

        var answers =
                AtOnce.run(
                        8,
                        number ->
                                api.patch(
                                        "/api/users/me",
                                        Map.of("name", "Name " + number),
                                        member.bearer()));

        assertThat(answers).extracting(Api.Answer::status).containsOnly(200);
        assertThat(eventsOf(member))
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
    void an_invalid_change_is_refused_with_its_fields(String field, String body) {
        var member = api.aMember();

        var answer = api.patch("/api/users/me", body.replace('`', '"'), member.bearer());

        assertThat(answer.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(answer.json().at("/errors/0/field").asString()).isEqualTo(field);
    }

    @Test
    void an_empty_body_changes_nothing() {
        var member = api.aMember();

        var answer = api.send("PATCH", "/api/users/me", BodyPublishers.noBody(), member.bearer());

        assertThat(answer.outcome()).isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void a_new_password_ends_every_login() {
        var member = api.aMember();
        var elsewhere = api.login(member.email(), PASSWORD).text("refreshToken");

        var changed =
                api.patch(
                        "/api/users/me",
                        Map.of("password", NEW_PASSWORD, "currentPassword", PASSWORD),
                        member.bearer());

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.body()).doesNotContain("password");
        assertThat(api.refresh(member.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.refresh(elsewhere).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(member.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.isRevoked(member.accessToken())).isTrue();
        assertThat(api.isRevoked(api.login(member.email(), NEW_PASSWORD).text("accessToken")))
                .isFalse();
        assertThat(eventsOf(member)).as("a password is not published").hasSize(1);
    }

    @Test
    void a_wrong_current_password_changes_nothing_at_all() {
        var member = api.aMember();

        var answer =
                api.patch(
                        "/api/users/me",
                        Map.of(
                                "name",
                                "Mallory",
                                "password",
                                NEW_PASSWORD,
                                "currentPassword",
                                "wrong"),
                        member.bearer());

        assertThat(answer.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.get("/api/users/me", member.bearer()).text("name")).isEqualTo("Anna");
        assertThat(api.refresh(member.refreshToken()).status()).isEqualTo(200);
        assertThat(api.login(member.email(), PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void wrong_current_passwords_count_like_wrong_logins() {
        var member = api.aMember();
        var guess = Map.of("password", NEW_PASSWORD, "currentPassword", "wrong");
        for (int i = 0; i < 5; i++) {
            assertThat(api.patch("/api/users/me", guess, member.bearer()).outcome())
                    .isEqualTo("401 BAD_CREDENTIALS");
        }

        var locked =
                api.patch(
                        "/api/users/me",
                        Map.of("password", NEW_PASSWORD, "currentPassword", PASSWORD),
                        member.bearer());

        assertThat(locked.outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(locked.header("Retry-After")).isEqualTo("30");
        assertThat(api.login(member.email(), PASSWORD).outcome()).isEqualTo("429 LOGIN_LOCKED");
        assertThat(api.patch("/api/users/me", Map.of("name", "Bora"), member.bearer()).status())
                .as("a change without a password is not limited")
                .isEqualTo(200);
    }

    @Test
    void a_password_that_changed_during_the_comparison_is_refused() {
        var member = api.aMember();
        encoder.interrupt(() ->
                assertThat(
                                api.patch(
                                                "/api/users/me",
                                                Map.of(
                                                        "password",
                                                        NEW_PASSWORD,
                                                        "currentPassword",
                                                        PASSWORD),
                                                member.bearer())
                                        .status())
                        .isEqualTo(200));

        var late =
                api.patch(
                        "/api/users/me",
                        Map.of("password", "yet another one", "currentPassword", PASSWORD),
                        member.bearer());

        assertThat(late.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(member.email(), NEW_PASSWORD).status()).isEqualTo(200);
    }

    @Test
    void a_member_who_leaves_is_deleted_and_the_event_is_published_once() {
        var member = api.aMember();

        var left = api.leave(member);

        assertThat(left.status()).isEqualTo(204);
        assertThat(left.body()).isEmpty();
        assertThat(api.get("/api/users/me", member.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.patch("/api/users/me", Map.of("name", "B"), member.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(
                        api.patch(
                                        "/api/users/me",
                                        Map.of(
                                                "password",
                                                NEW_PASSWORD,
                                                "currentPassword",
                                                PASSWORD),
                                        member.bearer())
                                .outcome())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.leave(member).outcome()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.refresh(member.refreshToken()).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.login(member.email(), PASSWORD).outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(eventsOf(member))
                .filteredOn(event -> !(event instanceof CustomerRegistered))
                .singleElement()
                .isInstanceOfSatisfying(
                        CustomerLeft.class,
                        event -> {
                            assertThat(event)
                                    .usingRecursiveComparison()
                                    .ignoringFields("contact")
                                    .isEqualTo(new CustomerLeft(idOf(member), 2, clock.instant()));
                            assertThat(event.contact().email()).isEqualTo(member.email());
                        });
        assertThat(rowsOf(member)).isZero();
    }

    @Test
    void the_address_of_a_member_who_left_is_free_for_another_account() {
        var member = api.aMember();
        api.leave(member);

        var next = api.post("/api/users", signUpOf(member.email()));

        assertThat(next.status()).isEqualTo(201);
        assertThat(next.text("id")).isNotEqualTo(member.id());
        assertThat(api.get("/api/users/me", member.bearer()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
    }

    @Test
    void leaving_revokes_the_access_tokens_and_a_new_name_does_not() {
        var member = api.aMember();
        api.patch("/api/users/me", Map.of("name", "Another"), member.bearer());
        var newer = api.login(member.email(), PASSWORD).text("accessToken");
        assertThat(api.isRevoked(member.accessToken())).isFalse();

        assertThat(api.leave(member).status()).isEqualTo(204);

        assertThat(List.of(member.accessToken(), newer)).allMatch(api::isRevoked);
    }

    @Test
    void leaving_needs_the_password() {
        var member = api.aMember();

        var without = api.delete("/api/users/me", member.bearer());
        var wrong =
                api.send(
                        "DELETE",
                        "/api/users/me",
                        BodyPublishers.ofString("{\"password\":\"wrong\"}"),
                        member.bearer());

        assertThat(without.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(wrong.outcome()).isEqualTo("401 BAD_CREDENTIALS");
        assertThat(api.get("/api/users/me", member.bearer()).status()).isEqualTo(200);
        assertThat(eventsOf(member)).hasSize(1);
    }

    @Test
    void concurrent_requests_to_leave_have_one_effect() {
        var member = api.aMember();

        var answers = AtOnce.run(6, _ -> api.leave(member));

        assertThat(answers.stream().map(Api.Answer::outcome))
                .containsOnlyOnce("204")
                .isSubsetOf("204", "401 UNAUTHENTICATED", "401 BAD_CREDENTIALS");
        assertThat(eventsOf(member)).filteredOn(CustomerLeft.class::isInstance).hasSize(1);
    }

    @Test
    void a_profile_is_visible_to_its_owner_and_to_administrators() {
        var member = api.aMember();
        var other = api.aMember();
        var administrator = bearer(api.administratorToken());
        var path = "/api/users/" + member.id();

        assertThat(api.get(path, member.bearer()).text("email")).isEqualTo(member.email());
        assertThat(api.get(path, administrator).text("email")).isEqualTo(member.email());
        assertThat(api.get(path, other.bearer()).outcome()).isEqualTo("404 NOT_FOUND");
        assertThat(api.get("/api/users/" + UUID.randomUUID(), administrator).outcome())
                .isEqualTo("404 NOT_FOUND");
        assertThat(api.get("/api/users/not-an-id", member.bearer()).outcome())
                .isEqualTo("400 INVALID_REQUEST");
        assertThat(api.post("/api/users/me", "{}", member.bearer()).outcome())
                .isEqualTo("405 METHOD_NOT_ALLOWED");
    }

    @Test
    void the_event_about_leaving_has_the_next_version() {
        var member = api.aMember();
        api.patch("/api/users/me", Map.of("name", "Bora"), member.bearer());
        clock.advance(Duration.ofSeconds(1));

        api.leave(member);

        assertThat(eventsOf(member)).extracting(UserEvent::version).containsExactly(1L, 2L, 3L);
    }

    @Test
    void no_table_has_the_address_of_a_member_who_has_left() {
        var email = Api.anAddress();
        String[] key = {"Idempotency-Key", UUID.randomUUID().toString()};
        var id = api.post("/api/users", Api.signUpOf(email), key).text("id");
        var token = api.login(email, PASSWORD).text("accessToken");
        jdbc.sql(
                        """
                        insert into dead_letter (
                            id, topic, consumer, record_partition, record_offset, record_sent_at,
                            headers, payload, error, attempts, given_up_at, status)
                        values (gen_random_uuid(), 'order.events', 'vip', 0, 0, now(),
                                '{}', convert_to(?, 'UTF8'), 'a test', 1, now(), 'DISCARDED')
                        """)
                .param(id + " " + email)
                .update();
        assertThat(StoredText.tablesWith(email, jdbc)).contains("idempotency_key", "dead_letter");

        assertThat(api.leave(new Api.Account(id, email, token, "")).status()).isEqualTo(204);

        await().untilAsserted(() -> assertThat(StoredText.tablesWith(email, jdbc)).isEmpty());
        assertThat(api.post("/api/users", Api.signUpOf(email), key).outcome())
                .isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
    }

    private List<UserEvent> eventsOf(Api.Account member) {
        return events.about(member.id());
    }

    private int rowsOf(Api.Account member) {
        return jdbc.sql(
                        """
                        select (select count(*) from member where id = :id)
                             + (select count(*) from refresh_family where customer_id = :id)
                        """)
                .param("id", UUID.fromString(member.id()))
                .query(Integer.class)
                .single();
    }

    private static CustomerId idOf(Api.Account member) {
        return new CustomerId(UUID.fromString(member.id()));
    }
}
