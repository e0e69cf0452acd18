package com.winemall.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.embedded.FreePorts;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.notification.provider.smtp.SmtpRejection.Step;
import com.winemall.notification.provider.smtp.SmtpSettings.Security;
import com.winemall.settings.sections.Branding;
import com.winemall.starter.secret.Secret;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.InternetAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.mail.MailAuthenticationException;

@Tag("slow")
class SmtpEmailGatewayTest {

    private static final String BUNDLE = "email";
    private static final String LONG_TIMEOUT = "20s";
    private static final RenderedEmail EMAIL =
            new RenderedEmail(
                    new EmailId(UuidCreator.getTimeOrderedEpoch()),
                    EmailKind.RESTOCK,
                    "author@example.com",
                    "와인이 다시 입고되었습니다",
                    "Château Test is back.\r\n.\r\n감사합니다",
                    "<p>Château Test is back.</p>",
                    URI.create("https://shop.winemall.test/unsubscribe?token=1"),
                    null,
                    List.of());

    private static SslBundle certificate;

    @AutoClose private SmtpServer server;

    @BeforeAll
    static void makeCertificate(@TempDir Path directory) throws IOException, InterruptedException {
        certificate = SmtpServer.certificate(directory);
    }

    @Test
    void an_email_arrives_after_starttls_and_a_login() throws MessagingException, IOException {
        server = withStartTls();

        var result =
                gateway(loggingIn("localhost", null, SmtpServer.PASSWORD, BUNDLE), LONG_TIMEOUT)
                        .send(EMAIL);

        assertThat(server.received()).hasSize(1);
        var email = server.received().getFirst();
        assertThat(result).isEqualTo(new SendResult.Sent(email.getMessageID()));
        assertThat(email.getHeader("From", null)).isASCII().endsWith("<no-reply@winemall.test>");
        assertThat(((InternetAddress) email.getFrom()[0]).getPersonal()).isEqualTo("와인 가게");
        assertThat(email.getHeader("Reply-To")).containsExactly("shop@winemall.test");
        assertThat(email.getHeader("To")).containsExactly(EMAIL.to());
        assertThat(email.getSubject()).isEqualTo(EMAIL.subject());
        assertThat(email.getSentDate()).isNotNull();
        assertThat(email.getHeader("X-WineMall-Email-Id")).containsExactly(EMAIL.id().toString());
        assertThat(email.getHeader("List-Unsubscribe"))
                .containsExactly("<" + EMAIL.unsubscribe() + ">");
        assertThat(email.getHeader("List-Unsubscribe-Post"))
                .containsExactly("List-Unsubscribe=One-Click");
        assertThat(email.getContentType()).startsWith("multipart/alternative");
        var parts = (Multipart) email.getContent();
        assertThat(parts.getBodyPart(0).getContent()).isEqualTo(EMAIL.text());
        assertThat(parts.getBodyPart(1).getContentType()).startsWith("text/html");
        assertThat(parts.getBodyPart(1).getContent()).isEqualTo(EMAIL.html());
    }

    @Test
    void a_picture_stands_beside_the_texts_and_a_file_beside_both()
            throws MessagingException, IOException {
        server = withStartTls();
        byte[] bytes = {0, 10, 46, 13, -1};
        var picture = new Attachment("code.png", "image/png", bytes, "code@winemall");
        var invoice = new Attachment("7.pdf", "application/pdf", bytes, null);

        gateway(loggingIn("localhost", null, SmtpServer.PASSWORD, BUNDLE), LONG_TIMEOUT)
                .send(EMAIL.attach(List.of(invoice, picture)));

        var mixed = (Multipart) server.received().getFirst().getContent();
        var related = (Multipart) mixed.getBodyPart(0).getContent();
        var texts = (Multipart) related.getBodyPart(0).getContent();
        assertThat(mixed.getContentType()).startsWith("multipart/mixed");
        assertThat(related.getContentType()).startsWith("multipart/related");
        assertThat(texts.getBodyPart(1).getContent()).isEqualTo(EMAIL.html());
        var shown = related.getBodyPart(1);
        assertThat(shown.getHeader("Content-ID")).containsExactly("<code@winemall>");
        assertThat(shown.getDisposition()).isEqualTo("inline");
        assertThat(shown.getInputStream()).hasBinaryContent(bytes);
        var attached = mixed.getBodyPart(1);
        assertThat(attached.getContentType()).startsWith("application/pdf");
        assertThat(attached.getDisposition()).isEqualTo("attachment");
        assertThat(attached.getFileName()).isEqualTo("7.pdf");
        assertThat(attached.getInputStream()).hasBinaryContent(bytes);
    }

    @Test
    void attached_terms_keep_their_encoding_and_are_not_taken_for_the_body()
            throws MessagingException, IOException {
        server = withStartTls();
        var text = "이용약관\n.\nConditions générales";
        var terms =
                new Attachment(
                        "terms.txt",
                        "text/plain; charset=UTF-8",
                        text.getBytes(StandardCharsets.UTF_8),
                        null);

        gateway(loggingIn("localhost", null, SmtpServer.PASSWORD, BUNDLE), LONG_TIMEOUT)
                .send(EMAIL.attach(List.of(terms)));

        var attached = ((Multipart) server.received().getFirst().getContent()).getBodyPart(1);
        assertThat(attached.getDisposition()).isEqualTo("attachment");
        assertThat(attached.getFileName()).isEqualTo("terms.txt");
        assertThat(attached.getContent()).isEqualTo(text);
    }

    @Test
    void an_email_arrives_over_a_connection_that_is_encrypted_from_its_start() {
        var sockets = certificate.createSslContext().getServerSocketFactory();
        server =
                new SmtpServer(it ->
                        it.serverSocketFactory(sockets)
                                .requireAuth()
                                .showAuthCapabilitiesBeforeSTARTTLS(true));

        var result =
                gateway(
                                loggingIn("localhost", Security.TLS, SmtpServer.PASSWORD, BUNDLE),
                                LONG_TIMEOUT)
                        .send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.Sent.class);
        assertThat(server.received()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, wrong,                    email, 535",
        "localhost, the password of the shop, '',   certification path",
        "127.0.0.1, the password of the shop, email, 127.0.0.1"
    })
    void an_email_waits_if_the_password_is_wrong_or_the_certificate_is_not_valid(
            String host, String password, String bundle, String reason) {
        server = withStartTls();

        var result = gateway(loggingIn(host, null, password, bundle), LONG_TIMEOUT).send(EMAIL);

        assertThat(result)
                .isInstanceOfSatisfying(
                        SendResult.Postponed.class,
                        it -> assertThat(it.reason()).contains(reason).doesNotContain(password));
        assertThat(server.received()).isEmpty();
    }

    @Test
    void nothing_is_sent_to_a_server_that_does_not_offer_starttls() {
        server = new SmtpServer(it -> it.hideTLS());

        var result =
                gateway(loggingIn("localhost", null, SmtpServer.PASSWORD, BUNDLE), LONG_TIMEOUT)
                        .send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.Postponed.class).asString().contains("STARTTLS");
        assertThat(server.received()).isEmpty();
    }

    @Test
    void an_email_waits_while_the_server_is_down() {
        var result = gateway(relay(FreePorts.next()), LONG_TIMEOUT).send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.Postponed.class);
    }

    @ParameterizedTest
    @CsvSource({
        "SENDER,    451, 4.3.0 Try again later,                                  Postponed",
        "SENDER,    550, 5.1.0 Sender rejected,                                  Held",
        "RECIPIENT, 450, 4.2.0 Greylisted,                                       Postponed",
        "RECIPIENT, 554, 5.7.1 <author@example.com>: Relay access denied,        Held",
        "RECIPIENT, 553, 5.7.1 Sender address rejected: not owned by user,       Held",
        "RECIPIENT, 550, relay not permitted,                                    Held",
        "RECIPIENT, 550, 5.7.1 Rejected by policy,                               Postponed",
        "RECIPIENT, 450, 4.7.1 Sender address rejected: greylisted,              Postponed",
        // Stalwart has one status for both.
        "RECIPIENT, 550, 5.1.2 Relay not allowed.,                               Held",
        "RECIPIENT, 550, 5.1.2 Mailbox does not exist.,                          Bounced",
        // qmail and mailfront
        "RECIPIENT, 553, 'sorry, that domain isn''t in my list of allowed rcpthosts (#5.7.1)', Held",
        "RECIPIENT, 553, '5.1.1 Sorry, that domain isn''t in my list of allowed rcpthosts.', Held",
        // SendGrid
        "TEXT,      550, The from address does not match a verified Sender Identity., Held",
        // Microsoft 365
        "TEXT,      554, 5.2.252 SendAsDenied; a@winemall.test not allowed to send as b@winemall.test, Held",
        "TEXT,      550, 5.7.60 SMTP; Client does not have permissions to send as this sender, Held",
        "TEXT,      554, 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException, Held",
        "SENDER,    550, 5.7.30 Basic authentication is not supported for Client Submission., Held",
        // Gmail
        "TEXT,      550, 5.4.5 Daily user sending limit exceeded.,               Held",
        "TEXT,      552, 5.3.4 Message size limit exceeded,                      Failed",
        "RECIPIENT, 552, 5.2.2 Mailbox quota exceeded,                           Failed",
        "RECIPIENT, 550, 5.1.1 <author@example.com>: User unknown in relay table, Bounced",
        "RECIPIENT, 550, No mailbox author@example.com,                          Bounced",
        "RECIPIENT, 552, 5.2.2 Mailbox full,                                     Failed",
        "TEXT,      451, 4.3.0 Queue file write error,                           Postponed",
        "TEXT,      550, Message refused,                                        Failed",
        "TEXT,      550, 5.1.1 User unknown,                                     Bounced"
    })
    void a_rejection_is_retried_unless_it_is_about_this_email_or_its_recipient(
            Step step, int code, String text, String outcome) {
        server = new SmtpServer(it -> it);
        server.reject(step, code, text);

        var result = gateway(relay(server.port()), LONG_TIMEOUT).send(EMAIL);

        assertThat(result)
                .hasToString(
                        "%s[reason=%d %s]"
                                .formatted(outcome, code, text.replace(EMAIL.to(), "<recipient>")));
    }

    @Test
    void an_email_waits_if_the_quota_is_reported_at_the_login() {
        var reply = "451 Authentication failed: Maximum credits exceeded";
        var failure = new MailAuthenticationException(new AuthenticationFailedException(reply));

        assertThat(SmtpRejection.of(failure).map(it -> it.result(EMAIL)))
                .contains(new SendResult.Held(reply));
    }

    @Test
    void there_is_a_daily_quota_unless_it_is_set_to_zero() {
        var host = new MapConfigurationPropertySource(Map.of("smtp.host", "localhost"));
        var defaults = new Binder(host).bind("smtp", SmtpSettings.class).get();

        assertThat(gateway(defaults, LONG_TIMEOUT).dailyQuota()).hasValue(2_000);
        assertThat(gateway(relay(25), LONG_TIMEOUT).dailyQuota()).isEmpty();
    }

    @Test
    void an_email_is_in_doubt_if_the_server_has_its_text_and_does_not_reply()
            throws InterruptedException {
        server = new SmtpServer(it -> it);
        server.suspendReplies(Step.TEXT);

        var result = sendAndInterrupt();

        assertThat(server.received()).hasSize(1);
        assertThat(result).isInstanceOf(SendResult.InDoubt.class);
    }

    @Test
    void an_email_that_was_postponed_is_not_sent_when_the_server_replies_late()
            throws InterruptedException {
        server = new SmtpServer(it -> it);
        server.suspendReplies(Step.RECIPIENT);

        var result = sendAndInterrupt();
        server.resumeReplies();

        assertThat(result).isInstanceOf(SendResult.Postponed.class);
        assertThat(server.received()).isEmpty();
    }

    @Test
    void a_server_that_never_greets_is_abandoned_at_the_deadline() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var result = gateway(relay(silent.getLocalPort()), "100ms").send(EMAIL);

            assertThat(result)
                    .isEqualTo(
                            new SendResult.Postponed(
                                    "the email server did not respond within 100 ms"));
        }
    }

    @Test
    void a_password_is_never_sent_unencrypted() {
        var settings =
                new SmtpSettings(
                        "localhost", 25, Security.NONE, "shop", new Secret("password"), "", 0);

        assertThatThrownBy(() -> gateway(settings, LONG_TIMEOUT))
                .hasMessageStartingWith("winemall.email.smtp.security is NONE");
    }

    @Test
    void the_port_decides_how_the_connection_is_encrypted() {
        assertThat(new SmtpSettings("host", 465, null, "", null, "", 0).securityOrDefault())
                .isEqualTo(Security.TLS);
        assertThat(new SmtpSettings("host", 587, null, "", null, "", 0).securityOrDefault())
                .isEqualTo(Security.STARTTLS);
    }

    /// Ends the wait for the silent server by an interrupt, which has the effect of the deadline.
    private SendResult sendAndInterrupt() throws InterruptedException {
        var result = new CompletableFuture<SendResult>();
        var gateway = gateway(relay(server.port()), LONG_TIMEOUT);
        var sending = Thread.ofVirtual().start(() -> result.complete(gateway.send(EMAIL)));
        server.awaitSilence();
        sending.interrupt();
        return result.orTimeout(10, TimeUnit.SECONDS).join();
    }

    private static SmtpServer withStartTls() {
        return new SmtpServer(it ->
                it.startTlsSocketFactory(certificate.createSslContext())
                        .requireTLS()
                        .requireAuth());
    }

    private SmtpSettings loggingIn(String host, Security security, String password, String bundle) {
        return new SmtpSettings(
                host,
                server.port(),
                security,
                SmtpServer.USERNAME,
                new Secret(password),
                bundle,
                0);
    }

    private static SmtpSettings relay(int port) {
        return new SmtpSettings("localhost", port, Security.NONE, "", null, "", 0);
    }

    private static SmtpEmailGateway gateway(SmtpSettings settings, String timeout) {
        return new SmtpEmailGateway(
                settings,
                TestSettings.with(
                        Map.of(
                                "from",
                                "Old Name <no-reply@winemall.test>",
                                "send-timeout",
                                timeout)),
                () -> TestSettings.KOREAN_SHOP.with(new Branding("와인 가게", null, null, null, null)),
                new DefaultSslBundleRegistry(BUNDLE, certificate),
                UuidCreator::getTimeOrderedEpoch);
    }
}
