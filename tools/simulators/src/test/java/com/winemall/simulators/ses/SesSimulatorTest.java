package com.winemall.simulators.ses;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.simulators.TestSimulator;
import com.winemall.simulators.TestSubscriber;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("slow")
class SesSimulatorTest {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String OUTBOUND = "/v2/email/outbound-emails";

    @TempDir private static Path data;
    private static TestSubscriber subscriber;
    private static TestSimulator simulator;

    @BeforeAll
    static void start() throws IOException {
        subscriber = new TestSubscriber();
        simulator = TestSimulator.start("mailbox", data, "--feedback-to=" + subscriber.address());
    }

    @AfterAll
    static void stop() {
        simulator.close();
        subscriber.close();
    }

    @BeforeEach
    void reset() {
        simulator.reset();
        changeAccount("{\"sandbox\":false,\"perSecond\":10000,\"dailyQuota\":-1}");
    }

    @Test
    void a_sandbox_sends_only_to_verified_recipients() {
        changeAccount("{\"sandbox\":true,\"verified\":[\"kim@example.com\"]}");

        assertThat(errorOfEmailTo("kim@example.com")).isEmpty();
        assertThat(errorOfEmailTo("lee@example.com")).startsWith("Email address is not verified.");
        assertThat(account().path("ProductionAccessEnabled").asBoolean(true)).isFalse();
    }

    @Test
    void the_daily_quota_is_enforced_and_reported() {
        changeAccount("{\"perSecond\":14,\"dailyQuota\":1}");

        assertThat(errorOfEmailTo("kim@example.com")).isEmpty();
        assertThat(errorOfEmailTo("kim@example.com")).isEqualTo("Daily message quota exceeded.");
        assertThat(account().path("SendQuota"))
                .isEqualTo(
                        JSON.readTree(
                                """
                                {"Max24HourSend":1.0,"MaxSendRate":14.0,"SentLast24Hours":1.0}
                                """));
    }

    @Test
    void a_reply_address_that_is_not_ascii_stops_the_email() {
        var email = email("kim@example.com", "subject", "text", null);
        email.putArray("ReplyToAddresses").add("contact@château.example");

        assertThat(simulator.call("POST", OUTBOUND, email.toString()).status()).isEqualTo(400);
    }

    private static void changeAccount(String fields) {
        assertThat(simulator.call("PUT", "/account", fields).status()).isEqualTo(200);
    }

    private static JsonNode account() {
        return simulator.call("GET", "/v2/email/account").body();
    }

    private static String errorOfEmailTo(String address) {
        var email = email(address, "subject", "text", null).toString();
        return simulator.call("POST", OUTBOUND, email).body().path("message").asString("");
    }

    @Test
    void an_email_that_is_sent_can_be_read() {
        var email = email("kim@example.com", "주문이 접수되었습니다", "안녕하세요", "<p>안녕하세요 🍷</p>");
        email.putArray("EmailTags").addObject().put("Name", "kind").put("Value", "PAYMENT_REQUEST");
        email.at("/Content/Simple")
                .asObject()
                .putArray("Headers")
                .addObject()
                .put("Name", "X-WineMall-Email-Id")
                .put("Value", "42");
        email.putObject("ListManagementOptions").put("ContactListName", "customers");

        var response = simulator.call("POST", OUTBOUND, email.toString());

        assertThat(response.status()).isEqualTo(200);
        var id = response.body().path("MessageId").asString();
        var received = emails("").get(0);
        assertThat(received.path("id").asString()).isEqualTo(id);
        assertThat(received.path("from").asString()).isEqualTo("no-reply@winemall.local");
        assertThat(received.path("to").asString()).isEqualTo("kim@example.com");
        assertThat(received.path("subject").asString()).isEqualTo("주문이 접수되었습니다");
        assertThat(received.path("text").asString()).isEqualTo("안녕하세요");
        assertThat(received.path("html").asString()).isEqualTo("<p>안녕하세요 🍷</p>");
        assertThat(received.at("/headers/X-WineMall-Email-Id").asString()).isEqualTo("42");
        assertThat(received.at("/tags/kind").asString()).isEqualTo("PAYMENT_REQUEST");
        assertThat(Instant.parse(received.path("at").asString()))
                .isBetween(Instant.now().minusSeconds(60), Instant.now());
        assertThat(simulator.call("GET", "/api/messages/" + id).body()).isEqualTo(received);
    }

    @Test
    void an_attachment_is_listed_without_its_content_and_can_be_downloaded() {
        var email = email("kim@example.com", "Invoice 7", "Attached.", null);
        email.at("/Content/Simple")
                .asObject()
                .putArray("Attachments")
                .addObject()
                .put("FileName", "7.txt")
                .put("ContentType", "text/plain")
                .put("RawContent", "Total: 90".getBytes(UTF_8));

        var id = simulator.call("POST", OUTBOUND, email.toString()).body().path("MessageId");

        assertThat(emails("").at("/0/attachments"))
                .isEqualTo(
                        JSON.readTree(
                                """
                                [{"fileName":"7.txt","contentType":"text/plain","contentId":""}]
                                """));
        var path = "/api/messages/" + id.asString() + "/attachments/";
        var file = simulator.call("GET", path + 0);
        assertThat(file.http().body()).isEqualTo("Total: 90");
        assertThat(file.header("Content-Disposition")).startsWith("attachment").contains("7.txt");
        assertThat(simulator.call("GET", path + 1).status()).isEqualTo(404);
        simulator.call("DELETE", "/api/messages");
        assertThat(simulator.call("GET", path + 0).status()).isEqualTo(404);
    }

    @Test
    void the_newest_email_comes_first() {
        send("kim@example.com", "one", "-");
        send("kim@example.com", "two", "-");
        send("kim@example.com", "three", "-");

        var all = emails("");
        var second = simulator.call("GET", "/api/messages?offset=1&limit=1");

        assertThat(all.valueStream().map(received -> received.path("subject").asString()))
                .containsExactly("three", "two", "one");
        assertThat(second.body()).hasSize(1);
        assertThat(second.body().at("/0/subject").asString()).isEqualTo("two");
        assertThat(second.header("X-Total-Count")).isEqualTo("3");
    }

    @Test
    void emails_are_found_by_address_and_subject() {
        send("Kim@Example.com", "Your order is paid", "-");
        send("kim@example.com", "Your order is shipped", "-");
        send("hakim@example.com", "Your order is paid", "-");
        send("kim+wine@example.com", "A coupon", "-");

        assertThat(emails("?to=KIM@example.com")).hasSize(2);
        assertThat(emails("?to=kim@example.com&subject=PAID")).hasSize(1);
        assertThat(emails("?subject=order%20is")).hasSize(3);
        assertThat(emails("?subject=order+is")).hasSize(3);
        assertThat(emails("?to=kim+wine@example.com")).hasSize(1);
        assertThat(emails("?to=kim%2Bwine@example.com")).hasSize(1);
        assertThat(emails("?to=example.com")).isEmpty();
        assertThat(emails("?to=&subject=")).hasSize(4);
    }

    @Test
    void an_email_to_several_is_found_by_each_of_them() {
        var email = email("Kim <kim@example.com>", "Stock is low", "-", null);
        email.at("/Destination").asObject().putArray("CcAddresses").add("lee@example.com");

        simulator.call("POST", OUTBOUND, email.toString());

        assertThat(emails("?to=kim@example.com")).hasSize(1);
        assertThat(emails("?to=lee@example.com")).hasSize(1);
        assertThat(emails("").at("/0/to").asString()).isEqualTo("kim@example.com, lee@example.com");
    }

    @Test
    void a_raw_email_is_parsed() {
        var mime =
                """
                From: WineMall <no-reply@winemall.local>
                To: kim@example.com
                Subject: =?UTF-8?B?7JmA7J24?= and more
                MIME-Version: 1.0
                Content-Type: multipart/alternative; boundary="xyz"

                --xyz
                Content-Type: text/plain; charset=UTF-8
                Content-Transfer-Encoding: quoted-printable

                caf=C3=A9
                --xyz
                Content-Type: text/html; charset=UTF-8

                <b>café</b>
                --xyz--
                """;
        var encoded = Base64.getEncoder().encodeToString(mime.getBytes(UTF_8));

        var response =
                simulator.call(
                        "POST", OUTBOUND, "{\"Content\":{\"Raw\":{\"Data\":\"" + encoded + "\"}}}");

        assertThat(response.status()).isEqualTo(200);
        var received = emails("?to=kim@example.com").get(0);
        assertThat(received.path("subject").asString()).isEqualTo("와인 and more");
        assertThat(received.path("text").asString()).isEqualTo("café");
        assertThat(received.path("html").asString()).isEqualTo("<b>café</b>");
        assertThat(received.path("from").asString()).isEqualTo("no-reply@winemall.local");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "null",
                "[]",
                "\"email\"",
                "{}",
                "{\"FromEmailAddress\":\"a@b\",\"Content\":{}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[\"c@d\"]},"
                        + "\"Content\":{\"Template\":{\"TemplateName\":\"x\"}}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[\"c@d\"]},"
                        + "\"Content\":{\"Raw\":{\"Data\":\"%%%\"}}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[\"c@d\"]},"
                        + "\"Content\":{\"Simple\":{\"Subject\":{\"Data\":\"s\"}}}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[]},"
                        + "\"Content\":{\"Simple\":{\"Subject\":{\"Data\":\"s\"},"
                        + "\"Body\":{\"Text\":{\"Data\":\"t\"}}}}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[null]},"
                        + "\"Content\":{\"Simple\":{\"Subject\":{\"Data\":\"s\"},"
                        + "\"Body\":{\"Text\":{\"Data\":\"t\"}}}}}",
                "{\"FromEmailAddress\":\"a@b\",\"Destination\":{\"ToAddresses\":[\"not-an-address\"]},"
                        + "\"Content\":{\"Simple\":{\"Subject\":{\"Data\":\"s\"},"
                        + "\"Body\":{\"Text\":{\"Data\":\"t\"}}}}}",
                "{\"Destination\":{\"ToAddresses\":[\"c@d\"]},"
                        + "\"Content\":{\"Simple\":{\"Subject\":{\"Data\":\"s\"},"
                        + "\"Body\":{\"Text\":{\"Data\":\"t\"}}}}}",
            })
    void an_invalid_email_is_rejected_like_by_ses(String body) {
        var response = simulator.call("POST", OUTBOUND, body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.header("x-amzn-ErrorType")).isEqualTo("BadRequestException");
        assertThat(response.body().path("message").asString()).isNotBlank();
        assertThat(emails("")).isEmpty();
    }

    @Test
    void a_body_that_is_too_large_is_rejected() {
        var response = send("kim@example.com", "big", "x".repeat(1 << 20));

        assertThat(response.status()).isEqualTo(413);
    }

    @Test
    void markup_in_an_email_has_no_effect() {
        var subject = "</script><script>alert(1)</script>\r\nX-Evil: 1 \u0000 \u2028 \"'";
        var html = "<img src=x onerror=alert(1)><script>alert(document.cookie)</script>";
        simulator.call("POST", OUTBOUND, email("kim@example.com", subject, null, html).toString());

        var response = simulator.call("GET", "/api/messages");

        assertThat(response.header("Content-Type")).isEqualTo("application/json");
        assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(response.body()).hasSize(1);
        assertThat(response.body().at("/0/subject").asString()).isEqualTo(subject);
        assertThat(response.body().at("/0/html").asString()).isEqualTo(html);
    }

    @Test
    void half_a_character_is_replaced() {
        var whole = email("kim@example.com", "HALF", "-", null).toString();

        var response = simulator.call("POST", OUTBOUND, whole.replace("HALF", "a\\ud800b"));

        assertThat(response.status()).isEqualTo(200);
        assertThat(emails("").at("/0/subject").asString()).isEqualTo("a?b");
    }

    @Test
    void the_page_has_no_navigation_bar_outside_the_local_mall() {
        var script = simulator.call("GET", "/local-bar.js");

        assertThat(script.status()).isEqualTo(200);
        assertThat(script.http().body()).isEmpty();
    }

    @Test
    void the_page_can_run_nothing_but_its_own_script() {
        var page = simulator.call("GET", "/");
        var script = simulator.call("GET", "/mailbox.js");
        var style = simulator.call("GET", "/mailbox.css");

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Content-Type")).isEqualTo("text/html;charset=UTF-8");
        assertThat(page.header("Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'");
        var frame = page.http().body().replaceAll("(?s).*(<iframe[^>]*>).*", "$1");
        assertThat(frame).contains("sandbox=").doesNotContain("allow-scripts", "allow-same-origin");
        assertThat(page.http().body()).doesNotContain("http://", "https://", "<script>");
        assertThat(script.header("Content-Type")).isEqualTo("text/javascript");
        assertThat(script.http().body()).doesNotContain("innerHTML", "insertAdjacentHTML");
        assertThat(style.header("Content-Type")).isEqualTo("text/css");
    }

    @Test
    void a_bounce_is_reported_and_signed() throws Exception {
        var email = email("bounce+anna@simulator.amazonses.com", "Hello", "text", null);
        email.putArray("EmailTags").addObject().put("Name", "email-id").put("Value", "m-1");
        simulator.call("POST", OUTBOUND, email.toString());

        var message = feedback();

        var feedback = JSON.readTree(message.get("Message").asString());
        assertThat(feedback.get("eventType").asString()).isEqualTo("Bounce");
        assertThat(feedback.at("/bounce/bounceType").asString()).isEqualTo("Permanent");
        assertThat(feedback.at("/bounce/bouncedRecipients/0/emailAddress").asString())
                .isEqualTo("bounce+anna@simulator.amazonses.com");
        assertThat(feedback.at("/mail/tags/email-id/0").asString()).isEqualTo("m-1");
        var certificate =
                simulator
                        .call("GET", URI.create(message.get("SigningCertURL").asString()).getPath())
                        .http()
                        .body();
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initVerify(
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(certificate.getBytes(US_ASCII))));
        for (var name : List.of("Message", "MessageId", "Timestamp", "TopicArn", "Type")) {
            signature.update((name + "\n" + message.get(name).asString() + "\n").getBytes(UTF_8));
        }
        assertThat(
                        signature.verify(
                                Base64.getDecoder().decode(message.get("Signature").asString())))
                .isTrue();
    }

    @Test
    void a_complaint_is_reported_and_no_other_email_is() throws Exception {
        send("kim@example.com", "Hello", "text");
        send("bounce@example.com", "Hello", "text");
        send("complaint@simulator.amazonses.com", "Hello", "text");

        var feedback = JSON.readTree(feedback().get("Message").asString());

        assertThat(feedback.get("eventType").asString()).isEqualTo("Complaint");
        assertThat(feedback.at("/complaint/complainedRecipients/0/emailAddress").asString())
                .isEqualTo("complaint@simulator.amazonses.com");
    }

    @Test
    void an_emptied_mailbox_stays_empty() throws IOException {
        send("kim@example.com", "old", "-");

        assertThat(simulator.call("DELETE", "/api/messages").status()).isEqualTo(204);

        assertThat(emails("")).isEmpty();
        send("kim@example.com", "new", "-");
        stop();
        start();
        assertThat(emails("").valueStream().map(received -> received.path("subject").asString()))
                .containsExactly("new");
    }

    @Test
    void emails_survive_a_restart() throws IOException {
        send("kim@example.com", "one", "-");
        send("kim@example.com", "two", "-");
        var before = emails("");
        stop();

        start();

        assertThat(emails("")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "{`failureRate`:1}, 500, InternalServiceErrorException",
        "{`throttle`:true}, 429, TooManyRequestsException",
        "{`down`:true},     503, ServiceUnavailableException",
    })
    void a_simulated_failure_has_the_format_of_ses(String behaviour, int status, String type) {
        simulator.call("PUT", "/behaviour", behaviour.replace('`', '"'));

        var response = send("kim@example.com", "no", "-");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.header("x-amzn-ErrorType")).isEqualTo(type);
        assertThat(response.body().path("message").asString()).isNotBlank();
        assertThat(emails("")).isEmpty();
    }

    @Test
    void an_unknown_path_is_a_problem() {
        assertThat(simulator.call("GET", "/health").status()).isEqualTo(200);
        assertThat(simulator.call("GET", "/nothing").code()).isEqualTo("NOT_FOUND");
        assertThat(simulator.call("GET", "/api/messages/42").code()).isEqualTo("NOT_FOUND");
        assertThat(
                        simulator
                                .call("GET", "/api/messages/0198c0de-7e57-7000-8000-000000000000")
                                .code())
                .isEqualTo("NOT_FOUND");
        var wrongMethod = simulator.call("POST", "/api/messages", "{}");
        assertThat(wrongMethod.code()).isEqualTo("METHOD_NOT_ALLOWED");
        assertThat(wrongMethod.header("Allow")).contains("GET", "DELETE");
        assertThat(simulator.call("GET", "/api/messages?limit=0").code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(simulator.call("GET", "/api/messages?limit=many").code())
                .isEqualTo("INVALID_REQUEST");
        assertThat(simulator.call("GET", "/api/messages?offset=-1").code())
                .isEqualTo("INVALID_REQUEST");
    }

    private static TestSimulator.Reply send(String to, String subject, String text) {
        return simulator.call("POST", OUTBOUND, email(to, subject, text, null).toString());
    }

    private static JsonNode emails(String query) {
        return simulator.call("GET", "/api/messages" + query).body();
    }

    private static JsonNode feedback() throws InterruptedException {
        var message = subscriber.messages().poll(60, TimeUnit.SECONDS);
        assertThat(message).isNotNull();
        return JSON.readTree(message.body());
    }

    /// As the AWS SDK writes it.
    private static ObjectNode email(String to, String subject, String text, String html) {
        var email = JSON.createObjectNode();
        email.put("FromEmailAddress", "WineMall <no-reply@winemall.local>");
        email.putObject("Destination").putArray("ToAddresses").add(to);
        var simple = email.putObject("Content").putObject("Simple");
        simple.putObject("Subject").put("Data", subject).put("Charset", "UTF-8");
        var body = simple.putObject("Body");
        if (text != null) {
            body.putObject("Text").put("Data", text).put("Charset", "UTF-8");
        }
        if (html != null) {
            body.putObject("Html").put("Data", html).put("Charset", "UTF-8");
        }
        return email;
    }
}
