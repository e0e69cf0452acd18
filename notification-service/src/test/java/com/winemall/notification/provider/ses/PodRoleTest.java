package com.winemall.notification.provider.ses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailId;
import com.winemall.notification.mail.TestSettings;
import com.winemall.notification.provider.Email;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.Providers;
import com.winemall.test.ScriptedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

/// Without an access key, the pod's token is exchanged at STS. The system properties stand for the
/// environment variables that EKS gives to a pod.
@Tag("slow")
class PodRoleTest {

    private static final Email EMAIL =
            new Email(
                    new MailId(UUID.randomUUID()),
                    MailKind.PAYMENT_REQUEST,
                    "jane@example.com",
                    "subject",
                    "text",
                    "html",
                    null,
                    null,
                    List.of());

    private final SesServer ses = new SesServer();
    private final ScriptedServer sts = new ScriptedServer();
    private final Map<String, String> pod = new HashMap<>();

    @BeforeEach
    void enter_a_pod(@TempDir Path files) throws IOException {
        assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null, "an access key comes before a role");
        var token = Files.writeString(files.resolve("token"), "token-of-the-pod");
        pod.put("aws.webIdentityTokenFile", token.toString());
        pod.put("aws.roleArn", "arn:aws:iam::123456789012:role/mails");
        pod.put("aws.region", "eu-west-3");
        pod.put("aws.endpointUrl", ses.uri().toString());
        pod.put("aws.endpointUrlSts", sts.url());
        // The chain must not go on to the credentials of the machine that runs this test.
        pod.put("aws.disableEc2Metadata", "true");
        pod.put("aws.sharedCredentialsFile", files.resolve("none").toString());
        pod.put("aws.configFile", files.resolve("none").toString());
        pod.forEach(System::setProperty);
    }

    @AfterEach
    void leave_it() {
        pod.keySet().forEach(System::clearProperty);
        ses.close();
        sts.close();
    }

    @Test
    void the_role_is_assumed_for_the_first_mail_and_then_kept() {
        grantRole();
        var gateway = gateway();
        assertThat(sts.requests()).isEmpty();

        gateway.send(EMAIL);
        gateway.send(EMAIL);

        assertThat(ses.mailsTo(EMAIL.to()))
                .hasSize(2)
                .allMatch(mail -> mail.authorization().contains("Credential=key-of-the-role/"));
        assertThat(sts.requests()).hasSize(1);
        assertThat(sts.requests().getFirst().body())
                .contains(
                        "Action=AssumeRoleWithWebIdentity",
                        "WebIdentityToken=token-of-the-pod",
                        "role%2Fmails");
    }

    @Test
    void a_mail_is_postponed_while_the_role_is_refused() {
        sts.answer(
                "POST /",
                403,
                "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");
        grantRole();
        var gateway = gateway();

        assertThat(gateway.send(EMAIL)).isInstanceOf(SendResult.Postponed.class);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> gateway.send(EMAIL) instanceof SendResult.Sent);
        assertThat(ses.requestsTo(EMAIL.to())).hasSize(1);
    }

    private void grantRole() {
        sts.answer(
                "POST /",
                200,
                """
                <AssumeRoleWithWebIdentityResponse>
                  <AssumeRoleWithWebIdentityResult>
                    <AssumedRoleUser>
                      <Arn>arn:aws:sts::123456789012:assumed-role/mails/pod</Arn>
                    </AssumedRoleUser>
                    <Credentials>
                      <AccessKeyId>key-of-the-role</AccessKeyId>
                      <SecretAccessKey>secret</SecretAccessKey>
                      <SessionToken>session</SessionToken>
                      <Expiration>%s</Expiration>
                    </Credentials>
                  </AssumeRoleWithWebIdentityResult>
                </AssumeRoleWithWebIdentityResponse>
                """
                        .formatted(Instant.now().plus(Duration.ofHours(1))));
    }

    private static SesEmailGateway gateway() {
        var settings = new SesSettings(null, "eu-west-3", null, null, null);
        var mails = TestSettings.with(Map.of());
        var environment = new MockEnvironment().withProperty(Providers.MAIL, "SES");
        var client = new SesConfiguration().ses(settings, mails, environment);
        return new SesEmailGateway(client, settings, mails, () -> TestSettings.KOREAN_SHOP);
    }
}
