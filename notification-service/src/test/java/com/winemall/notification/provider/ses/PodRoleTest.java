package com.winemall.notification.provider.ses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.installation.Providers;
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

    private static final RenderedEmail EMAIL =
            new RenderedEmail(
                    new EmailId(UUID.randomUUID()),
                    EmailKind.PAYMENT_REQUEST,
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
        pod.put("aws.roleArn", "arn:aws:iam::123456789012:role/emails");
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
    void clean_up() {
        pod.keySet().forEach(System::clearProperty);
        ses.close();
        sts.close();
    }

    @Test
    void the_role_is_assumed_for_the_first_email_and_then_kept() {
        grantRole();
        var gateway = gateway();
        assertThat(sts.requests()).isEmpty();

        gateway.send(EMAIL);
        gateway.send(EMAIL);

        assertThat(ses.emailsTo(EMAIL.to()))
                .hasSize(2)
                .allMatch(email -> email.authorization().contains("Credential=key-of-the-role/"));
        assertThat(sts.requests()).hasSize(1);
        assertThat(sts.requests().getFirst().body())
                .contains(
                        "Action=AssumeRoleWithWebIdentity",
                        "WebIdentityToken=token-of-the-pod",
                        "role%2Femails");
    }

    @Test
    void an_email_is_postponed_while_the_role_is_rejected() {
        sts.respond(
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
        sts.respond(
                "POST /",
                200,
                """
                <AssumeRoleWithWebIdentityResponse>
                  <AssumeRoleWithWebIdentityResult>
                    <AssumedRoleUser>
                      <Arn>arn:aws:sts::123456789012:assumed-role/emails/pod</Arn>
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
        var emails = TestSettings.with(Map.of());
        var environment = new MockEnvironment().withProperty(Providers.EMAIL, "SES");
        var client = new SesConfiguration().ses(settings, emails, environment);
        return new SesEmailGateway(client, settings, emails, () -> TestSettings.KOREAN_SHOP);
    }
}
