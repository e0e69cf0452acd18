package com.winemall.notification.staff;

import static com.winemall.notification.ExternalServices.LINKS;
import static com.winemall.notification.ExternalServices.SERVICES;
import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.ExternalServices.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.LinkRequest.SecurityChangeMade;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.sending.EmailSending;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.json.JsonMapper;

@NotificationTest
class SecurityNoticesIT {

    private static final String WEBHOOK =
            """
            {"name":"Books","url":"https://books.example/hidden-path","topics":["ORDERS"],"active":false}
            """;

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final AdministratorNoticeJob notices;
    private final EmailSending sending;
    private final CustomerId administrator = register("en");

    SecurityNoticesIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            AdministratorNoticeJob notices,
            EmailSending sending) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.jdbc = jdbc;
        this.notices = notices;
        this.sending = sending;
        // Notices that other tests have left must not reach this administrator.
        notices.writeEmails();
        SERVICES.administrators = List.of(administrator);
    }

    @AfterEach
    void reset_user_service() {
        SERVICES.isDown = false;
        SERVICES.administrators = List.of();
    }

    @Test
    void a_notice_outlasts_an_outage_and_reaches_each_administrator_and_the_removed_one_once() {
        var removed = register("ko");
        var change =
                new SecurityChangeMade(
                        administrator,
                        1,
                        "Kim",
                        SecurityChange.ROLE_CHANGED,
                        List.of("lee@example.com"),
                        List.of("ACCOUNTING"),
                        removed,
                        TestClock.now());
        SERVICES.isDown = true;
        LINKS.send(change);
        await().until(() -> waiting() == 1);
        notices.writeEmails();
        assertThat(waiting()).isOne();

        SERVICES.isDown = false;
        assertThat(awaitEmails(administrator, 1).getFirst())
                .contains("role was changed", "lee@example.com", "Role: Accounting", "Kim");
        assertThat(awaitEmails(removed, 1).getFirst()).contains("역할: 회계");

        LINKS.send(change);
        LINKS.send(
                new SecurityChangeMade(
                        administrator,
                        1,
                        "Kim",
                        SecurityChange.KEYS_KEPT,
                        List.of("Till 1", "Till 2"),
                        List.of(),
                        null,
                        TestClock.now()));
        assertThat(awaitEmails(administrator, 2).getLast()).containsPattern("Till 1\\s+Till 2");
    }

    @Test
    void the_notice_of_a_data_loss_names_no_administrator_and_says_what_to_review() {
        LINKS.send(
                new SecurityChangeMade(
                        new CustomerId(UUID.randomUUID()),
                        0,
                        "",
                        SecurityChange.ACCOUNT_DATA_LOST,
                        List.of("Till 1"),
                        List.of(),
                        null,
                        TestClock.now()));

        assertThat(awaitEmails(administrator, 1).getFirst())
                .contains("Everyone was logged out", "Till 1", "repeat recent deletions")
                .doesNotContain("Administrator:", "not authorised");
    }

    @Test
    void a_webhook_and_its_secret_need_a_recent_login_and_the_notice_has_only_the_host() {
        var recent = TestTokens.admin(administrator);
        var old = TestTokens.adminWithOldLogin(administrator);
        call(HttpMethod.POST, "/api/webhooks", old, 401);
        var added = call(HttpMethod.POST, "/api/webhooks", recent, 201);
        var path = "/api/webhooks/" + JsonMapper.shared().readTree(added).get("id").asString();

        call(HttpMethod.PUT, path, old, 401);
        call(HttpMethod.POST, path + "/secret", old, 401);
        call(HttpMethod.POST, path + "/confirmation", old, 401);
        call(HttpMethod.PUT, path, recent, 200);
        call(HttpMethod.POST, path + "/secret", recent, 200);
        call(HttpMethod.POST, path + "/confirmation", recent, 200);
        call(HttpMethod.DELETE, path, old, 204);

        assertThat(awaitEmails(administrator, 3))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains("Books", "books.example")
                                .doesNotContain("hidden-path"))
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).contains("A webhook was added."),
                        text -> assertThat(text).contains("A webhook was changed."),
                        text -> assertThat(text).contains("A webhook secret was rotated."));
    }

    private String call(HttpMethod method, String path, String token, int status) {
        return http.method(method)
                .uri(path)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + token)
                .contentType(MediaType.APPLICATION_JSON)
                .body(WEBHOOK)
                .exchange()
                .expectStatus()
                .isEqualTo(status)
                .expectBody(String.class)
                .returnResult()
                .getResponseBody();
    }

    private static CustomerId register(String locale) {
        var id = SomeEmails.newCustomer();
        var confirmed = new AccountState(List.of(), false, false, null);
        USERS.send(
                new CustomerRegistered(
                        id, 1, id + "@example.com", "Jane", locale, TestClock.now(), confirmed));
        return id;
    }

    private List<String> awaitEmails(CustomerId to, int count) {
        return sending.await()
                .until(
                        () ->
                                SES.emailsTo(to + "@example.com").stream()
                                        .map(email -> email.text())
                                        .toList(),
                        texts -> texts.size() == count);
    }

    private int waiting() {
        return jdbc.sql("select count(*) from administrator_notice").query(Integer.class).single();
    }
}
