package com.winemall.notification.bounce;

import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.bounce.TestSns.bounce;
import static com.winemall.notification.bounce.TestSns.complaint;
import static com.winemall.notification.bounce.TestSns.notification;
import static com.winemall.notification.bounce.TestSns.question;
import static com.winemall.notification.bounce.TestSns.timestamp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.sending.BounceListener;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Bounces and complaints that SES reports through SNS.
@NotificationTest
class BounceIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TestSns SNS = TestSns.SHARED;

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final EmailRepository emails;
    private final TransactionOperations transaction;

    /// Each test has a customer of its own.
    private final CustomerId customer = SomeEmails.newCustomer();

    private final String address = customer + "@example.com";
    private final String admin = TestTokens.admin(customer);

    BounceIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            EmailRepository emails,
            TransactionOperations transaction) {
        // Spring would choose Apache's client, which retries a request after a 503.
        this.http =
                RestTestClient.bindToServer(new JdkClientHttpRequestFactory())
                        .baseUrl("http://127.0.0.1:" + port)
                        .build();
        this.jdbc = jdbc;
        this.emails = emails;
        this.transaction = transaction;
    }

    // Effects.

    @Test
    void an_address_that_bounced_gets_no_emails_until_an_operator_lifts_the_suppression() {
        isKnown();
        var first = write();
        await().until(() -> status(first).equals("SENT"));

        is(204, null, SNS.signed(notification(bounce("Permanent", address, first.id()))));
        var second = write();
        await().until(() -> status(second).equals("SUPPRESSED"));

        assertThat(email(first).get("lastError").asString())
                .isEqualTo("bounced: Permanent, General");
        assertThat(email(second).get("lastError").asString())
                .startsWith("an email to this address bounced: Permanent, General, ");
        assertThat(email(second).get("attempts").asInt()).isZero();
        assertThat(SES.emailsTo(address)).hasSize(1);
        var suppression = suppressions("").get(0);
        assertThat(suppression.get("cause").asString()).isEqualTo("BOUNCE");
        assertThat(suppression.get("notificationId").asString()).isEqualTo(first.id().toString());
        assertThat(failingChecks()).isEmpty();
        post("/" + second.id() + "/resend", "", 409, "ADDRESS_SUPPRESSED");
        post("/" + first.id() + "/resend", "", 409, "ADDRESS_SUPPRESSED");

        lift(suppression.get("id").asString(), "{\"reason\":\"the mailbox is back\"}", 200, null);
        post("/" + second.id() + "/resend", "", 202, null);
        await().until(() -> status(second).equals("SENT"));

        assertThat(SES.emailsTo(address)).hasSize(2);
        var lifted = suppressions("&inForce=false").get(0);
        assertThat(lifted.get("liftedReason").asString()).isEqualTo("the mailbox is back");
        assertThat(lifted.get("liftedBy").asString()).isEqualTo("Tester (" + customer + ")");
        assertThat(suppressions("&inForce=true")).isEmpty();
        assertThat(failingChecks()).isEmpty();
    }

    @Test
    void lifting_a_suppression_reports_its_customer_as_staff_involvement() {
        isKnown();
        var first = write();
        await().until(() -> status(first).equals("SENT"));
        is(204, null, SNS.signed(notification(bounce("Permanent", address, first.id()))));
        var id = suppressions("").get(0).get("id").asString();
        var path = "/api/notifications/suppressions/" + id + "/lift";
        var staff = TestTokens.admin(SomeEmails.newCustomer());

        try (var reports = TestTopic.open(Topics.ORDER_INVOLVEMENTS)) {
            expect(call(HttpMethod.POST, path, staff, "{\"reason\":\"back\"}"), 200, null);

            assertThat(reports.await(it -> it.subjectId().equals(customer.value())).at())
                    .isNotNull();
        }
    }

    @Test
    void an_address_that_an_email_server_rejected_gets_no_emails(
            @Autowired BounceListener bounces) {
        isKnown();
        var first = write();
        await().until(() -> status(first).equals("SENT"));

        bounces.bounced(first.id(), address, "550 5.1.1 User unknown");
        bounces.bounced(first.id(), address, "550 5.1.1 User unknown");
        var second = write();
        await().until(() -> status(second).equals("SUPPRESSED"));

        assertThat(email(second).get("lastError").asString())
                .startsWith("an email to this address bounced: 550 5.1.1 User unknown, ");
        assertThat(suppressions("")).hasSize(1);
        assertThat(failingChecks()).isEmpty();
    }

    @Test
    void a_report_that_an_email_is_not_spam_suppresses_nothing() {
        var notSpam = complaint(address).replace("abuse", "not-spam");

        is(204, null, SNS.signed(notification(notSpam)));

        assertThat(suppressions("")).isEmpty();
    }

    @Test
    void an_address_with_a_complaint_gets_no_emails() {
        isKnown();

        is(204, null, SNS.signed(notification(complaint(address.toUpperCase(Locale.ROOT)))));
        var email = write();
        await().until(() -> status(email).equals("SUPPRESSED"));

        assertThat(email(email).get("lastError").asString())
                .startsWith("an email to this address had a complaint: abuse, ");
        assertThat(suppressions("").get(0).get("cause").asString()).isEqualTo("COMPLAINT");
        assertThat(SES.requestsTo(address)).isEmpty();
    }

    @Test
    void a_transient_bounce_is_noted_and_suppresses_nothing() {
        isKnown();
        var email = write();
        await().until(() -> status(email).equals("SENT"));

        is(204, null, SNS.signed(notification(bounce("Transient", address, email.id()))));

        assertThat(suppressions("")).isEmpty();
        assertThat(email(email).get("lastError").asString())
                .isEqualTo("bounced: Transient, General");
        assertThat(email(email).get("status").asString()).isEqualTo("SENT");
    }

    @Test
    void other_reports_have_no_effect() {
        for (var message :
                List.of(
                        "Successfully validated SNS topic for Amazon SES event publishing.",
                        "{\"eventType\":\"Delivery\",\"delivery\":{}}",
                        "{\"eventType\":\"Bounce\"}",
                        "[]",
                        "null",
                        "{}")) {
            is(204, null, SNS.signed(notification(message)));
        }
        is(204, null, SNS.signed(notification(bounce("Permanent", address, "of another shop"))));

        assertThat(suppressions("")).hasSize(1);
    }

    // Verification.

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void both_signature_versions_are_accepted(String version) {
        var fields = notification(bounce("Permanent", address, UUID.randomUUID()));
        fields.put("SignatureVersion", version);
        fields.put("Subject", "Amazon SES Email Event Notification");

        is(204, null, SNS.signed(fields));

        assertThat(suppressions("")).hasSize(1);
    }

    @Test
    void a_message_that_sns_did_not_sign_is_rejected() {
        var good = notification(bounce("Permanent", address, UUID.randomUUID()));
        var signature = SNS.signature(good);

        isRejected(401, "BAD_SIGNATURE", with(good, "Message", bounce("Permanent", "b@c.test", 1)));
        isRejected(401, "BAD_SIGNATURE", with(good, "MessageId", "another"));
        isRejected(401, "BAD_SIGNATURE", with(good, "Subject", "one more"));
        isRejected(401, "BAD_SIGNATURE", with(good, "Signature", signature.substring(0, 20)));
        isRejected(401, "BAD_SIGNATURE", with(good, "Signature", ""));
        isRejected(401, "BAD_SIGNATURE", with(good, "Signature", "no base64!"));
        isRejected(401, "BAD_SIGNATURE", with(good, "SignatureVersion", "1"));
        isRejected(401, "BAD_SIGNATURE", with(good, "SignatureVersion", "3"));
        isRejected(401, "BAD_SIGNATURE", with(good, "Type", "SubscriptionConfirmation", "x"));
        isRejected(401, "BAD_SIGNATURE", with(good, "Type", "Greeting", "x"));
        isRejected(401, "BAD_SIGNATURE", with(good, "Timestamp", "yesterday"));
        for (var url :
                List.of(
                        "http://sns.ap-northeast-2.amazonaws.com/SimpleNotificationService-1.pem",
                        "https://sns.us-east-1.amazonaws.com/SimpleNotificationService-1.pem",
                        "https://sns.ap-northeast-2.amazonaws.com.evil.test/x.pem",
                        "https://evil.test/SimpleNotificationService-1.pem",
                        "file:///SimpleNotificationService-1.pem",
                        "SimpleNotificationService-1.pem",
                        " ",
                        TestSns.SNS + "/SimpleNotificationService-of-another.pem",
                        TestSns.SNS + "/SimpleNotificationService-of-nothing.pem",
                        TestSns.SNS + "/there-is-none.pem")) {
            isRejected(401, "BAD_SIGNATURE", with(good, "SigningCertURL", url));
        }
        assertThat(suppressions("")).isEmpty();
    }

    @Test
    void messages_of_other_topics_are_rejected() {
        var fields = notification(bounce("Permanent", address, UUID.randomUUID()));
        fields.put("TopicArn", TestSns.TOPIC + "-of-another");

        is(403, "UNKNOWN_TOPIC", SNS.signed(fields));

        assertThat(suppressions("")).isEmpty();
    }

    @Test
    void messages_that_are_too_old_or_from_the_future_are_rejected() {
        for (var moment :
                List.of(
                        TestClock.now().minus(Duration.ofMinutes(121)),
                        TestClock.now().plus(Duration.ofMinutes(6)))) {
            var fields = notification(bounce("Permanent", address, UUID.randomUUID()));
            fields.put("Timestamp", timestamp(moment));

            is(401, "SIGNATURE_EXPIRED", SNS.signed(fields));
        }
        assertThat(suppressions("")).isEmpty();
    }

    @Test
    void a_duplicate_message_has_no_effect() {
        var words = SNS.signed(notification(bounce("Permanent", address, UUID.randomUUID())));
        is(204, null, words);
        var id = suppressions("").get(0).get("id").asString();
        lift(id, "{\"reason\":\"it is back\"}", 200, null);

        is(409, "ALREADY_RECEIVED", words);

        assertThat(suppressions("&inForce=true")).isEmpty();
        lift(id, "{\"reason\":\"once more\"}", 409, "ALREADY_LIFTED");
    }

    @Test
    void a_message_delivered_concurrently_is_handled_once() throws InterruptedException {
        var words = SNS.signed(notification(bounce("Permanent", address, UUID.randomUUID())));
        var gate = new CyclicBarrier(10);
        Callable<Integer> post =
                () -> {
                    gate.await();
                    return postNotification(words).returnResult(String.class).getStatus().value();
                };

        List<Integer> statuses;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            statuses =
                    threads.invokeAll(Collections.nCopies(10, post)).stream()
                            .map(Future::resultNow)
                            .toList();
        }

        assertThat(statuses).containsOnlyOnce(204).containsOnly(204, 409);
        assertThat(suppressions("")).hasSize(1);
    }

    @Test
    void an_incomplete_message_is_rejected() {
        var good = notification(bounce("Permanent", address, UUID.randomUUID()));
        for (var field : good.keySet()) {
            var lacking = new HashMap<>(good);
            lacking.remove(field);
            lacking.put("Signature", "c2lnbmF0dXJl");
            is(400, "INVALID_REQUEST", JSON.writeValueAsString(lacking));
        }
        for (var words : List.of("", "{", "[]", "null", "7", "\"words\"", "{}", "<xml/>")) {
            is(400, "INVALID_REQUEST", words);
        }
        is(
                413,
                "PAYLOAD_TOO_LARGE",
                SNS.signed(with(good, "Message", "x".repeat(2 * 1024 * 1024))));
        assertThat(suppressions("")).isEmpty();
    }

    @Test
    void if_the_certificate_cannot_be_fetched_sns_has_to_deliver_again() {
        var fields = notification(bounce("Permanent", address, UUID.randomUUID()));
        fields.put("SigningCertURL", TestSns.SNS + "/SimpleNotificationService-away.pem");

        is(503, "SERVICE_UNAVAILABLE", SNS.signed(fields));

        assertThat(suppressions("")).isEmpty();
    }

    // Subscriptions.

    @Test
    void a_subscription_to_a_known_topic_is_confirmed() {
        is(204, null, SNS.signed(question("SubscriptionConfirmation")));
        assertThat(SNS.confirmed()).containsExactly("Token=token-1");

        is(204, null, SNS.signed(question("UnsubscribeConfirmation")));
        var others = question("SubscriptionConfirmation");
        others.put("TopicArn", TestSns.TOPIC + "-of-another");
        is(403, "UNKNOWN_TOPIC", SNS.signed(others));
        isRejected(
                401,
                "BAD_SIGNATURE",
                with(
                        question("SubscriptionConfirmation"),
                        "SubscribeURL",
                        "https://evil.test/confirm"));

        assertThat(SNS.confirmed()).hasSize(1);
    }

    // Operators.

    @Test
    void only_operators_see_suppressions_and_lift_them() {
        var token = TestTokens.customer(customer);
        var path = "/api/notifications/suppressions";

        call(HttpMethod.GET, path, token, "").expectStatus().isForbidden();
        call(HttpMethod.POST, path + "/" + UUID.randomUUID() + "/lift", token, "{}")
                .expectStatus()
                .isForbidden();
        http.get().uri(path).exchange().expectStatus().isUnauthorized();
        lift(UUID.randomUUID().toString(), "{\"reason\":\"why not\"}", 404, "NOT_FOUND");
        for (var body :
                List.of("{}", "{\"reason\":\" \"}", "{\"reason\":\"" + "x".repeat(501) + "\"}")) {
            lift(UUID.randomUUID().toString(), body, 400, "INVALID_REQUEST");
        }
    }

    // Requests.

    private void isKnown() {
        jdbc.sql(
                        """
                        insert into customer (id, version, email, name, locale, deleted)
                        values (:id, 1, :email, 'Jane', 'en', false)
                        """)
                .param("id", customer.value())
                .param("email", address)
                .update();
    }

    private Email write() {
        var email = SomeEmails.emailTo(customer);
        transaction.executeWithoutResult(_ -> emails.enqueue(List.of(email)));
        return email;
    }

    private String status(Email email) {
        return email(email).get("status").asString();
    }

    private JsonNode email(Email email) {
        return get("/api/notifications?orderId=" + email.cause()).at("/content/0");
    }

    private JsonNode suppressions(String more) {
        return get("/api/notifications/suppressions?address=" + address + more).get("content");
    }

    private List<String> failingChecks() {
        return get("/audit/checks")
                .valueStream()
                .filter(check -> !check.at("/holds").asBoolean())
                .map(JsonNode::toString)
                .toList();
    }

    private JsonNode get(String path) {
        return JSON.readTree(
                call(HttpMethod.GET, path, admin, "").returnResult(String.class).getResponseBody());
    }

    private void lift(String id, String body, int status, String code) {
        post("/suppressions/" + id + "/lift", body, status, code);
    }

    private void post(String path, String body, int status, String code) {
        expect(call(HttpMethod.POST, "/api/notifications" + path, admin, body), status, code);
    }

    private RestTestClient.ResponseSpec call(
            HttpMethod method, String path, String token, String body) {
        var request = http.method(method).uri(path).header("Authorization", "Bearer " + token);
        return body.isEmpty()
                ? request.exchange()
                : request.contentType(MediaType.APPLICATION_JSON).body(body).exchange();
    }

    /// Posts a message as SNS does, with the content type of plain text.
    private RestTestClient.ResponseSpec postNotification(String words) {
        return http.post()
                .uri("/api/ses/notifications")
                .header("Content-Type", "text/plain; charset=UTF-8")
                .body(words)
                .exchange();
    }

    private void is(int status, String code, String words) {
        expect(postNotification(words), status, code);
    }

    private void isRejected(int status, String code, Map<String, String> fields) {
        is(status, code, JSON.writeValueAsString(fields));
    }

    private static void expect(RestTestClient.ResponseSpec response, int status, String code) {
        var result = response.returnResult(String.class);
        assertThat(result.getStatus().value()).isEqualTo(status);
        if (code != null) {
            assertThat(JSON.readTree(result.getResponseBody()).get("code").asString())
                    .isEqualTo(code);
        }
    }

    /// The same, signed before it was changed.
    private static Map<String, String> with(
            Map<String, String> fields, String name, String value, String... further) {
        var changed = new LinkedHashMap<>(fields);
        changed.put("Signature", SNS.signature(fields));
        changed.put(name, value);
        if (further.length > 0) {
            changed.put("Token", further[0]);
            changed.put("SubscribeURL", TestSns.SNS + "/confirm");
        }
        return changed;
    }
}
