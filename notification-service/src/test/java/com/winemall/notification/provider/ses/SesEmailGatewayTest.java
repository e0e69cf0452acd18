package com.winemall.notification.provider.ses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.ProviderAccount;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.notification.provider.ses.SesServer.Response;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.installation.Providers;
import com.winemall.settings.sections.Merchant;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import software.amazon.awssdk.services.sesv2.SesV2Client;
import tools.jackson.databind.json.JsonMapper;

class SesEmailGatewayTest {

    private static final String ADDRESS = "jane@example.com";
    private static final RenderedEmail EMAIL =
            new RenderedEmail(
                    new EmailId(UUID.fromString("0190f5b2-0000-7000-8000-000000000001")),
                    EmailKind.PAYMENT_REQUEST,
                    ADDRESS,
                    "주문이 접수되었습니다",
                    "안녕하세요",
                    "<p>안녕하세요</p>",
                    null,
                    null,
                    List.of());

    private final SesServer server = new SesServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void an_email_is_sent_as_it_was_rendered() {
        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(result).isEqualTo(new SendResult.Sent("ses-1"));
        assertThat(server.requestsTo(ADDRESS))
                .singleElement()
                .satisfies(request -> {
                    assertThat(request.from()).isEqualTo("Test Cellar <no-reply@winemall.test>");
                    assertThat(request.subject()).isEqualTo("주문이 접수되었습니다");
                    assertThat(request.text()).isEqualTo("안녕하세요");
                    assertThat(request.html()).isEqualTo("<p>안녕하세요</p>");
                    assertThat(request.authorization())
                            .contains("Credential=key/", "/ap-northeast-2/ses/aws4_request");
                    var body = request.body();
                    assertThat(body.at("/ReplyToAddresses").toString())
                            .isEqualTo("[\"shop@winemall.test\"]");
                    assertThat(body.at("/Content/Simple/Subject/Charset").asString())
                            .isEqualTo("UTF-8");
                    assertThat(body.at("/Content/Simple/Headers").toString())
                            .isEqualTo(
                                    """
                                    [{"Name":"X-WineMall-Email-Id",\
                                    "Value":"0190f5b2-0000-7000-8000-000000000001"}]\
                                    """);
                    assertThat(body.at("/EmailTags").toString())
                            .isEqualTo(
                                    """
                                    [{"Name":"email-id","Value":"0190f5b2-0000-7000-8000-000000000001"},\
                                    {"Name":"kind","Value":"PAYMENT_REQUEST"}]\
                                    """);
                    assertThat(body.at("/ConfigurationSetName").asString()).isEqualTo("emails");
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "contact@château.example | [\"contact@xn--chteau-xta.example\"]",
                "hélène@example.com | []"
            })
    void the_reply_address_is_ascii_or_left_out(String ofSeller, String replyTo) {
        var seller = new Merchant("Cellar", null, null, null, ofSeller, null, null);

        gateway(server.uri(), "10s", TestSettings.KOREAN_SHOP.with(seller)).send(EMAIL);

        assertThat(server.requestsTo(ADDRESS).getFirst().body().at("/ReplyToAddresses"))
                .hasToString(replyTo);
    }

    @Test
    void attachments_are_sent_in_base64_and_a_picture_has_its_content_id() {
        byte[] bytes = {0, 10, -1};
        var picture = new Attachment("code.png", "image/png", bytes, "code@winemall");
        var invoice = new Attachment("7.pdf", "application/pdf", bytes, null);

        gateway(server.uri(), "10s").send(EMAIL.attach(List.of(picture, invoice)));

        assertThat(server.requestsTo(ADDRESS).getFirst().attachments())
                .isEqualTo(
                        JsonMapper.shared()
                                .readTree(
                                        """
                                        [{"FileName":"code.png","ContentType":"image/png",
                                          "RawContent":"AAr/","ContentTransferEncoding":"BASE64",
                                          "ContentDisposition":"INLINE","ContentId":"code@winemall"},
                                         {"FileName":"7.pdf","ContentType":"application/pdf",
                                          "RawContent":"AAr/","ContentTransferEncoding":"BASE64",
                                          "ContentDisposition":"ATTACHMENT"}]
                                        """));
    }

    @Test
    void an_email_with_an_unsubscribe_link_has_its_headers() {
        var email =
                new RenderedEmail(
                        EMAIL.id(),
                        EmailKind.RESTOCK,
                        ADDRESS,
                        "subject",
                        "text",
                        "html",
                        URI.create("https://shop.winemall.test/unsubscribe?token=a-b_c"),
                        null,
                        List.of());

        gateway(server.uri(), "10s").send(email);

        assertThat(
                        server.requestsTo(ADDRESS)
                                .getFirst()
                                .body()
                                .at("/Content/Simple/Headers")
                                .toString())
                .isEqualTo(
                        """
                        [{"Name":"X-WineMall-Email-Id",\
                        "Value":"0190f5b2-0000-7000-8000-000000000001"},\
                        {"Name":"List-Unsubscribe",\
                        "Value":"<https://shop.winemall.test/unsubscribe?token=a-b_c>"},\
                        {"Name":"List-Unsubscribe-Post","Value":"List-Unsubscribe=One-Click"}]\
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MessageRejected", "BadRequestException"})
    void errors_about_the_email_are_final(String type) {
        server.plan(ADDRESS, new Response.Fail(400, type, "Address Jane@Example.com is on fire"));

        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(result)
                .isEqualTo(new SendResult.Failed(type + ": Address <recipient> is on fire"));
        assertThat(server.requestsTo(ADDRESS)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "429, TooManyRequestsException",
        "400, ThrottlingException",
        "400, LimitExceededException",
        "400, SendingPausedException",
        "400, AccountSuspendedException",
        "400, MailFromDomainNotVerifiedException",
        "403, ExpiredTokenException",
        "404, NotFoundException",
        "500, InternalServiceErrorException",
        "503, ServiceUnavailable"
    })
    void other_errors_of_ses_are_retried(int status, String type) {
        server.plan(ADDRESS, new Response.Fail(status, type, "Not now"));

        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(result).isEqualTo(new SendResult.Postponed(type + ": Not now"));
        assertThat(server.requestsTo(ADDRESS)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "429, TooManyRequestsException, Daily message quota exceeded.",
        "400, ThrottlingException, Daily message quota exceeded",
        "400, LimitExceededException, Daily message quota exceeded.",
        "400, MessageRejected, Email address is not verified."
    })
    void an_email_waits_for_the_daily_quota_and_for_the_end_of_the_sandbox(
            int status, String type, String message) {
        server.plan(ADDRESS, new Response.Fail(status, type, message));

        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(result).isEqualTo(new SendResult.Held(type + ": " + message));
    }

    @Test
    void the_account_has_its_state_and_its_quotas() {
        var gateway = gateway(server.uri(), "10s");
        assertThat(gateway.account()).contains(new ProviderAccount(false, 10_000, null, 0));

        server.setAccount(SesServer.Account.SANDBOX);

        assertThat(gateway.account()).contains(new ProviderAccount(true, 1, 200L, 3));
    }

    @Test
    void a_key_that_may_only_send_cannot_read_the_account() {
        server.setAccount(null);

        assertThatThrownBy(gateway(server.uri(), "10s")::account)
                .isInstanceOf(EmailGateway.AccountUnreadableException.class)
                .hasMessage("AccessDeniedException: not authorized: ses:GetAccount");
    }

    @Test
    void a_lost_response_is_in_doubt_and_the_request_is_not_retried() {
        var gateway = gateway(server.uri(), "10s");
        gateway.send(EMAIL);
        server.plan(ADDRESS, new Response.Drop());

        // The second request takes the connection the first one left open, where the JDK would
        // retry a POST whose response does not come.
        var result = gateway.send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.InDoubt.class);
        assertThat(server.requestsTo(ADDRESS)).hasSize(2);
    }

    @Test
    void a_call_that_takes_too_long_is_in_doubt() {
        var gate = new CountDownLatch(1);
        var gateway = gateway(server.uri(), "1s");
        gateway.send(EMAIL);
        server.plan(ADDRESS, new Response.AcceptOnce(gate));

        var result = gateway.send(EMAIL);
        gate.countDown();

        assertThat(result).isInstanceOf(SendResult.InDoubt.class);
    }

    @Test
    void an_email_is_postponed_while_ses_is_down() {
        server.close();

        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.Postponed.class);
    }

    @Test
    void an_email_is_postponed_if_the_connection_fails() {
        // A server of plain HTTP does not respond a TLS handshake.
        var uri = URI.create(server.uri().toString().replace("http:", "https:"));

        var result = gateway(uri, "1s").send(EMAIL);

        assertThat(result).isInstanceOf(SendResult.Postponed.class);
        assertThat(server.requestsTo(ADDRESS)).isEmpty();
    }

    @Test
    void a_request_that_was_never_sent_is_postponed() {
        Thread.currentThread().interrupt();

        var result = gateway(server.uri(), "10s").send(EMAIL);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result).isInstanceOf(SendResult.Postponed.class);
        assertThat(server.requestsTo(ADDRESS)).isEmpty();
    }

    @Test
    void incomplete_credentials_are_rejected() {
        assertThatThrownBy(() -> new SesSettings(null, "ap-northeast-2", "key", null, null))
                .hasMessage("winemall.email.ses.access-key and secret-key have to be set together");
    }

    @Test
    void a_real_shop_does_not_start_with_the_address_of_the_simulator() {
        var settings =
                new SesSettings(
                        URI.create("http://simulators:8025"), "eu-west-3", "key", "secret", null);

        assertThatThrownBy(() ->
                        new SesConfiguration()
                                .ses(settings, TestSettings.with(Map.of()), choosing("SES")))
                .hasMessageStartingWith("winemall.email.ses.endpoint does not use HTTPS");
    }

    @Test
    void the_simulator_is_not_replaced_by_amazon_if_its_address_is_missing() {
        var settings = new SesSettings(null, "eu-west-3", null, null, null);

        assertThatThrownBy(() -> settings.checkEndpoint(true))
                .hasMessage("winemall.email.ses.endpoint is not set");
    }

    private static MockEnvironment choosing(String provider) {
        return new MockEnvironment().withProperty(Providers.EMAIL, provider);
    }

    private static SesEmailGateway gateway(URI endpoint, String sendTimeout) {
        return gateway(endpoint, sendTimeout, TestSettings.KOREAN_SHOP);
    }

    private static SesEmailGateway gateway(URI endpoint, String sendTimeout, ShopSettings shop) {
        var settings = new SesSettings(endpoint, "ap-northeast-2", "key", "secret", "emails");
        var emails = TestSettings.with(Map.of("send-timeout", sendTimeout));
        SesV2Client client = new SesConfiguration().ses(settings, emails, choosing("SIMULATOR"));
        return new SesEmailGateway(client, settings, emails, () -> shop);
    }
}
