package com.winemall.notification.provider.ses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.installation.Providers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;
import software.amazon.awssdk.services.sesv2.SesV2Client;

/// Runs the adapter against moto, an emulator that does not share our assumptions. `.ci/full ses`
/// installs it and runs this test.
@Tag("by-name")
class SesOnMotoIT {

    private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+(?=\\D)");

    private static final RenderedEmail EMAIL =
            new RenderedEmail(
                    new EmailId(UUID.randomUUID()),
                    EmailKind.ORDER_PAID,
                    "jane@example.com",
                    "주문이 완료되었습니다",
                    "Merci beaucoup",
                    "<p>Merci beaucoup</p>",
                    URI.create("https://shop.winemall.test/unsubscribe"),
                    null,
                    List.of(new Attachment("7.pdf", "application/pdf", new byte[] {0, -1}, null)));

    private static Process moto;
    private static SesSettings settings;
    private static SesV2Client ses;

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        var log = files.resolve("moto.log");
        moto =
                new ProcessBuilder("moto_server", "--host", "127.0.0.1", "--port", "0")
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        var address =
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> addressIn(log), Optional::isPresent)
                        .orElseThrow();
        settings = new SesSettings(URI.create(address), "eu-west-3", "key", "secret", null);
        ses =
                new SesConfiguration()
                        .ses(
                                settings,
                                TestSettings.with(Map.of("send-timeout", "30s")),
                                new MockEnvironment().withProperty(Providers.EMAIL, "SIMULATOR"));
    }

    @AfterAll
    static void stop() {
        moto.destroy();
    }

    @Test
    void an_email_from_a_verified_domain_is_accepted() {
        ses.createEmailIdentity(it -> it.emailIdentity("verified.test"));

        assertThat(gatewayFrom("shop@verified.test").send(EMAIL))
                .isInstanceOfSatisfying(
                        SendResult.Sent.class, sent -> assertThat(sent.messageId()).isNotBlank());
    }

    @Test
    void an_email_from_an_unverified_domain_waits() {
        assertThat(gatewayFrom("shop@unverified.test").send(EMAIL))
                .isInstanceOf(SendResult.Held.class);
    }

    /// When moto implements `GetAccount`, assert its quotas instead.
    @Test
    void an_account_that_cannot_be_read_is_reported_as_such() {
        assertThatThrownBy(gatewayFrom("shop@verified.test")::account)
                .isInstanceOf(EmailGateway.AccountUnreadableException.class);
    }

    private static Optional<String> addressIn(Path log) throws IOException {
        return ADDRESS.matcher(Files.readString(log)).results().map(MatchResult::group).findFirst();
    }

    private static SesEmailGateway gatewayFrom(String address) {
        var emails = TestSettings.with(Map.of("from", address));
        return new SesEmailGateway(ses, settings, emails, () -> TestSettings.KOREAN_SHOP);
    }
}
