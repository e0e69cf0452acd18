package com.winemall.user.account;

import static com.winemall.user.Api.PASSWORD;
import static com.winemall.user.Api.anAddress;
import static com.winemall.user.Api.bearer;
import static com.winemall.user.Api.signUpOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import com.winemall.tokens.Role;
import com.winemall.user.Api;
import com.winemall.user.AtOnce;
import com.winemall.user.UserEvents;
import com.winemall.user.UserServiceTest;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@UserServiceTest
class SignUpIT {

    private final Api api;
    private final JdbcClient jdbc;
    private final TestClock clock;
    private final RegisterUsersHandler registerUsers;
    private final TransactionOperations transaction;
    private final UserEvents events;

    SignUpIT(
            Api api,
            JdbcClient jdbc,
            TestClock clock,
            RegisterUsersHandler registerUsers,
            TransactionOperations transaction) {
        this.api = api;
        this.jdbc = jdbc;
        this.clock = clock;
        this.registerUsers = registerUsers;
        this.transaction = transaction;
        this.events = new UserEvents(jdbc);
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void a_sign_up_can_log_in_and_is_published_once() {
        var email = anAddress();

        var joined =
                api.post(
                        "/api/users",
                        Map.of(
                                "email",
                                email,
                                "password",
                                PASSWORD,
                                "name",
                                "Anna",
                                "locale",
                                "en",
                                "grade",
                                "VIP",
                                "administrator",
                                true));

        assertThat(joined.status()).isEqualTo(201);
        var id = joined.text("id");
        assertThat(UUID.fromString(id).version()).isEqualTo(7);
        assertThat(joined.header("Location")).isEqualTo("/api/users/" + id);
        assertThat(joined.json())
                .isEqualTo(
                        api.get(
                                        joined.header("Location"),
                                        bearer(api.login(email, PASSWORD).text("accessToken")))
                                .json());
        assertThat(joined.json().propertyNames())
                .containsExactlyInAnyOrder(
                        "id",
                        "email",
                        "name",
                        "grade",
                        "locale",
                        "role",
                        "emailConfirmed",
                        "adult",
                        "createdAt");
        assertThat(joined.text("email")).isEqualTo(email);
        assertThat(joined.text("name")).isEqualTo("Anna");
        assertThat(joined.text("grade")).isEqualTo("STANDARD");
        assertThat(joined.text("locale")).isEqualTo("en");
        assertThat(joined.text("role")).isEqualTo("CUSTOMER");
        assertThat(joined.text("createdAt")).isEqualTo(clock.instant().toString());
        assertThat(events.about(id))
                .containsExactly(
                        new CustomerRegistered(
                                new CustomerId(UUID.fromString(id)),
                                1,
                                email,
                                "Anna",
                                "en",
                                clock.instant(),
                                new AccountState(List.of(), false, true, null)));
        var record = events.records().stream().filter(sent -> sent.key().equals(id)).findFirst();
        assertThat(TestTopic.header(record.orElseThrow(), "ce_id")).isEqualTo(id + "/1");
    }

    @Test
    void the_default_language_is_korean() {
        var without = api.post("/api/users", signUpOf(anAddress()));
        var body = new HashMap<>(signUpOf(anAddress()));
        body.put("locale", null);
        var withNull = api.post("/api/users", body);

        assertThat(without.text("locale")).isEqualTo("ko");
        assertThat(withNull.text("locale")).isEqualTo("ko");
    }

    @Test
    void the_address_and_password_of_an_account_are_rejected_in_any_case() {
        var email = anAddress();
        api.post("/api/users", signUpOf(email));

        var upper = api.post("/api/users", signUpOf(email.toUpperCase(Locale.ROOT)));
        var lower = api.post("/api/users", signUpOf(email.toLowerCase(Locale.ROOT)));

        assertThat(upper.outcome()).isEqualTo("409 EMAIL_TAKEN");
        assertThat(lower.outcome()).isEqualTo("409 EMAIL_TAKEN");
    }

    @Test
    void concurrent_sign_ups_with_one_address_and_password_create_one_account() {
        var email = anAddress();

        var responses =
                AtOnce.run(
                        16,
                        number ->
                                api.post(
                                        "/api/users",
                                        signUpOf(
                                                number % 2 == 0
                                                        ? email
                                                        : email.toLowerCase(Locale.ROOT))));

        assertThat(responses.stream().map(Api.Response::outcome))
                .containsOnlyOnce("201")
                .containsOnly("201", "409 EMAIL_TAKEN");
        var winner =
                responses.stream()
                        .filter(response -> response.status() == 201)
                        .findFirst()
                        .orElseThrow();
        assertThat(events.about(winner.text("id"))).hasSize(1);
    }

    @Test
    void a_user_and_the_event_are_committed_together_or_not_at_all() {
        var newUser =
                new NewUser(
                        new EmailAddress(anAddress()),
                        "Anna",
                        "hash",
                        Language.ENGLISH,
                        Role.CUSTOMER,
                        false);

        var id =
                transaction.execute(status -> {
                    var user = registerUsers.handle(List.of(newUser)).getFirst();
                    assertThat(events.waiting(user.id().toString())).isEqualTo(1);
                    status.setRollbackOnly();
                    return user.id();
                });

        assertThat(events.waiting(id.toString())).isZero();
        assertThat(
                        jdbc.sql("select count(*) from user_account where id = :id")
                                .param("id", id.value())
                                .query(Integer.class)
                                .single())
                .isZero();
    }

    @Test
    void a_name_is_stored_without_surrounding_spaces_and_with_composed_letters() {
        var joined =
                api.post(
                        "/api/users",
                        Map.of(
                                "email",
                                anAddress(),
                                "password",
                                PASSWORD,
                                "name",
                                "  Andre\u0301 "));

        assertThat(joined.text("name")).isEqualTo("André");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Robert'); drop table user_account; --",
                "<script>alert(\"1\")</script>",
                "{a,\"b\",NULL,\\\\}",
                "김포도 🍷👩‍👩‍👧",
                "${jndi:ldap://x} #{1+1} %s {0}"
            })
    void a_name_is_kept_to_the_letter_without_blanks_around_it(String name) {
        var email = anAddress();

        var joined =
                api.post("/api/users", Map.of("email", email, "password", PASSWORD, "name", name));

        var token = api.login(email, PASSWORD).text("accessToken");
        var profile = api.get("/api/users/me", bearer(token));
        assertThat(joined.text("name")).isEqualTo(name.strip());
        assertThat(profile.text("name")).isEqualTo(name.strip());
        assertThat(profile.header("Content-Type")).isEqualTo("application/json");
        assertThat(events.about(joined.text("id")))
                .singleElement()
                .isInstanceOfSatisfying(
                        CustomerRegistered.class,
                        event -> assertThat(event.name()).isEqualTo(name.strip()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "email | {`password`:`long enough`,`name`:`A`}",
                "email | {`email`:null,`password`:`long enough`,`name`:`A`}",
                "email | {`email`:`anna`,`password`:`long enough`,`name`:`A`}",
                "email | {`email`:`a@b.kr\\u0000`,`password`:`long enough`,`name`:`A`}",
                "email | {`email`:[`a@b.kr`],`password`:`long enough`,`name`:`A`}",
                "password | {`email`:`a@b.kr`,`name`:`A`}",
                "password | {`email`:`a@b.kr`,`password`:`nine char`,`name`:`A`}",
                "password | {`email`:`a@b.kr`,`password`:1234567890,`name`:`A`}",
                "password | {`email`:`a@b.kr`,`password`:{`value`:`long enough`},`name`:`A`}",
                "name | {`email`:`a@b.kr`,`password`:`long enough`}",
                "name | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`  `}",
                "name | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`a\\u0000b`}",
                "name | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`a\\ud800b`}",
                "name | {`email`:`a@b.kr`,`password`:`long enough`,`name`:7}",
                "locale | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`A`,`locale`:`la`}",
                "locale | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`A`,`locale`:`KOREAN`}",
                "locale | {`email`:`a@b.kr`,`password`:`long enough`,`name`:`A`,`locale`:0}",
                "body | {`email`:`a@b.kr`",
                "body | not JSON at all",
                "body | {} {}"
            })
    void an_invalid_request_is_rejected_with_its_fields(String field, String body) {
        var response = api.post("/api/users", body.replace('`', '"'));

        assertThat(response.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(response.json().at("/errors/0/field").asString()).isEqualTo(field);
        assertThat(response.body()).doesNotContain("long enough", "nine char", "1234567890");
    }

    @Test
    void all_invalid_fields_are_listed() {
        var response =
                api.post("/api/users", Map.of("email", "anna", "password", "short", "name", ""));

        assertThat(response.json().get("errors"))
                .extracting(error -> error.get("field").asString())
                .containsExactlyInAnyOrder("email", "password", "name");
    }

    @Test
    void bodies_that_are_empty_huge_or_of_another_kind_are_rejected() {
        var none = api.send("POST", "/api/users", BodyPublishers.noBody());
        var huge =
                api.post(
                        "/api/users",
                        Map.of(
                                "email",
                                anAddress(),
                                "password",
                                PASSWORD,
                                "name",
                                "x".repeat(1_000_000)));
        var large =
                api.post(
                        "/api/users",
                        Map.of(
                                "email",
                                "a.".repeat(50_000) + anAddress(),
                                "password",
                                "p".repeat(50_000),
                                "name",
                                "x".repeat(50_000)));
        var form =
                api.post(
                        "/api/users",
                        "email=a@b.kr",
                        "Content-Type",
                        "application/x-www-form-urlencoded");

        assertThat(none.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(huge.outcome()).isEqualTo("413 PAYLOAD_TOO_LARGE");
        assertThat(large.outcome()).isEqualTo("400 INVALID_REQUEST");
        assertThat(form.outcome()).isEqualTo("415 UNSUPPORTED_MEDIA_TYPE");
    }

    @Test
    void a_retried_request_gets_the_stored_response_and_creates_nothing() {
        var body = signUpOf(anAddress());
        var key = UUID.randomUUID().toString();

        var first = api.post("/api/users", body, "Idempotency-Key", key);
        var second = api.post("/api/users", body, "Idempotency-Key", key);

        assertThat(first.status()).isEqualTo(201);
        assertThat(second.status()).isEqualTo(201);
        assertThat(second.json()).isEqualTo(first.json());
        assertThat(second.header("Location")).isEqualTo(first.header("Location"));
        assertThat(events.about(first.text("id"))).hasSize(1);
    }

    @Test
    void a_key_with_another_password_is_rejected() {
        var body = new HashMap<>(signUpOf(anAddress()));
        var key = UUID.randomUUID().toString();
        api.post("/api/users", body, "Idempotency-Key", key);

        body.put("password", "another password");
        var other = api.post("/api/users", body, "Idempotency-Key", key);
        var tooLong = api.post("/api/users", body, "Idempotency-Key", "k".repeat(256));

        assertThat(other.outcome()).isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
        assertThat(tooLong.outcome()).isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void the_same_request_sent_many_times_at_once_creates_one_user() {
        var body = signUpOf(anAddress());
        var key = UUID.randomUUID().toString();

        var responses = AtOnce.run(8, _ -> api.post("/api/users", body, "Idempotency-Key", key));

        assertThat(responses.stream().map(Api.Response::outcome))
                .contains("201")
                .containsOnly("201", "409 REQUEST_IN_PROGRESS");
        assertThat(
                        responses.stream()
                                .filter(response -> response.status() == 201)
                                .map(response -> response.text("id"))
                                .distinct())
                .hasSize(1);
    }

    @Test
    void the_password_is_neither_stored_nor_sent() {
        var password = "secret-" + UUID.randomUUID();
        var email = anAddress();

        api.post(
                "/api/users",
                Map.of("email", email, "password", password, "name", "Anna"),
                "Idempotency-Key",
                UUID.randomUUID().toString());

        var rows =
                jdbc.sql(
                                """
                                select row_to_json(m)::text from user_account m
                                union all select row_to_json(k)::text from idempotency_key k
                                """)
                        .query(String.class)
                        .list();
        assertThat(rows).noneMatch(row -> row.contains(password));
        assertThat(
                        jdbc.sql("select password_hash from user_account where email = :email")
                                .param("email", email)
                                .query(String.class)
                                .single())
                .startsWith("$argon2id$");
    }

    @Test
    void only_signing_up_needs_no_token() {
        assertThat(api.get("/api/users").outcome()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.get("/api/users/me").outcome()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(api.get("/api/users/" + UUID.randomUUID()).outcome())
                .isEqualTo("401 UNAUTHENTICATED");
    }

    @Test
    void an_expired_access_token_in_the_request_is_ignored() {
        var response = api.post("/api/users", signUpOf(anAddress()), bearer("worn.out.token"));

        assertThat(response.status()).isEqualTo(201);
    }
}
