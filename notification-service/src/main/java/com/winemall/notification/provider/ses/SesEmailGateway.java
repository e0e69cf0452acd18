package com.winemall.notification.provider.ses;

import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.ProviderAccount;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.FromAddress;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.CurrentSettings;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sesv2.SesV2Client;
import software.amazon.awssdk.services.sesv2.model.Attachment;
import software.amazon.awssdk.services.sesv2.model.AttachmentContentDisposition;
import software.amazon.awssdk.services.sesv2.model.AttachmentContentTransferEncoding;
import software.amazon.awssdk.services.sesv2.model.BadRequestException;
import software.amazon.awssdk.services.sesv2.model.Body;
import software.amazon.awssdk.services.sesv2.model.Content;
import software.amazon.awssdk.services.sesv2.model.Destination;
import software.amazon.awssdk.services.sesv2.model.EmailContent;
import software.amazon.awssdk.services.sesv2.model.GetAccountRequest;
import software.amazon.awssdk.services.sesv2.model.Message;
import software.amazon.awssdk.services.sesv2.model.MessageHeader;
import software.amazon.awssdk.services.sesv2.model.MessageRejectedException;
import software.amazon.awssdk.services.sesv2.model.MessageTag;
import software.amazon.awssdk.services.sesv2.model.SendEmailRequest;
import software.amazon.awssdk.services.sesv2.model.SesV2Exception;

/// Amazon SES, API version 2.
class SesEmailGateway implements EmailGateway {

    private static final String UTF_8 = "UTF-8";

    /// Only the message distinguishes these errors from throttling, and from a rejected content.
    private static final Pattern ACCOUNT_LIMIT =
            Pattern.compile("Daily message quota exceeded|Email address (is )?not verified");

    private final SesV2Client ses;
    private final SesSettings settings;
    private final FromAddress from;

    SesEmailGateway(
            SesV2Client ses,
            SesSettings settings,
            EmailSettings emails,
            CurrentSettings currentSettings) {
        this.ses = ses;
        this.settings = settings;
        this.from = new FromAddress(emails, currentSettings);
    }

    @Override
    public SendResult send(RenderedEmail email) {
        var transmission = new Transmission();
        try {
            var response = transmission.observe(() -> ses.sendEmail(request(email)));
            return new SendResult.Sent(response.messageId());
        } catch (SesV2Exception e) {
            return rejection(e, email.reason(describe(e)));
        } catch (SdkException e) {
            var reason = email.reason(describe(e));
            return transmission.hasStarted()
                    ? new SendResult.InDoubt(reason)
                    : new SendResult.Postponed(reason);
        }
    }

    @Override
    public Optional<ProviderAccount> account() {
        try {
            var account = ses.getAccount(GetAccountRequest.builder().build());
            var quota = account.sendQuota();
            long dailyQuota = quota.max24HourSend().longValue();
            return Optional.of(
                    new ProviderAccount(
                            !account.productionAccessEnabled(),
                            Math.max(1, quota.maxSendRate()),
                            dailyQuota < 0 ? null : dailyQuota,
                            quota.sentLast24Hours().longValue()));
        } catch (SdkException e) {
            throw new AccountUnreadableException(describe(e));
        }
    }

    private static SendResult rejection(SesV2Exception e, String reason) {
        if (ACCOUNT_LIMIT.matcher(reason).find()) {
            return new SendResult.Held(reason);
        }
        // Other errors concern the account or are temporary, so the email itself may succeed later.
        return e instanceof MessageRejectedException || e instanceof BadRequestException
                ? new SendResult.Failed(reason)
                : new SendResult.Postponed(reason);
    }

    private SendEmailRequest request(RenderedEmail email) {
        var emailId = email.id().toString();
        var body = Body.builder().text(utf8(email.text())).html(utf8(email.html())).build();
        var message =
                Message.builder().subject(utf8(email.subject())).body(body).headers(headers(email));
        if (!email.attachments().isEmpty()) {
            message.attachments(attachments(email));
        }
        return SendEmailRequest.builder()
                .fromEmailAddress(from.withName().toString())
                .replyToAddresses(from.replyTo().stream().toList())
                .destination(Destination.builder().toAddresses(email.to()).build())
                .content(EmailContent.builder().simple(message.build()).build())
                .emailTags(tag("email-id", emailId), tag("kind", email.kind().name()))
                .configurationSetName(settings.configurationSet())
                .build();
    }

    /// SES would otherwise put the bytes into the email as 7-bit text, which destroys a PDF.
    private static List<Attachment> attachments(RenderedEmail email) {
        return email.attachments().stream()
                .map(it ->
                        Attachment.builder()
                                .fileName(it.fileName())
                                .contentType(it.contentType())
                                .rawContent(SdkBytes.fromByteArray(it.content()))
                                .contentTransferEncoding(AttachmentContentTransferEncoding.BASE64)
                                .contentDisposition(
                                        it.isInline()
                                                ? AttachmentContentDisposition.INLINE
                                                : AttachmentContentDisposition.ATTACHMENT)
                                .contentId(it.contentId())
                                .build())
                .toList();
    }

    private static List<MessageHeader> headers(RenderedEmail email) {
        return email.headers().entrySet().stream()
                .map(it -> header(it.getKey(), it.getValue()))
                .toList();
    }

    private static MessageHeader header(String name, String value) {
        return MessageHeader.builder().name(name).value(value).build();
    }

    private static MessageTag tag(String name, String value) {
        return MessageTag.builder().name(name).value(value).build();
    }

    private static Content utf8(String text) {
        return Content.builder().data(text).charset(UTF_8).build();
    }

    private static String describe(SdkException e) {
        return e instanceof SesV2Exception response && response.awsErrorDetails() != null
                ? response.awsErrorDetails().errorCode()
                        + ": "
                        + response.awsErrorDetails().errorMessage()
                : e.getClass().getSimpleName() + ": " + e.getMessage();
    }
}
