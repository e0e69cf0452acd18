package com.winemall.notification.provider.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.partitioningBy;

import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.FromAddress;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.IdGenerator;
import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mail.MailSendException;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.stereotype.Component;

/// Sends each email over a connection of its own.
///
/// A server takes an email over only at the dot that ends its text (RFC 5321, section 4.1.1.4). An
/// email that fails before that dot was certainly not sent. After the dot, it is in doubt until the
/// server has replied.
@Component
@ConditionalOnProperty(name = Providers.EMAIL, havingValue = "SMTP")
class SmtpEmailGateway implements EmailGateway {

    private final FromAddress from;
    private final String domain;
    private final Duration timeout;
    private final long dailyQuota;
    private final IdGenerator ids;
    private final JavaMailSenderImpl sender = new JavaMailSenderImpl();

    /// @throws InvalidSettingException if a setting is missing or not safe
    SmtpEmailGateway(
            SmtpSettings settings,
            EmailSettings emails,
            CurrentSettings currentSettings,
            SslBundles bundles,
            IdGenerator ids) {
        this.from = new FromAddress(emails, currentSettings);
        this.domain = from.address().substring(from.address().lastIndexOf('@') + 1);
        this.timeout = emails.sendTimeout();
        this.dailyQuota = settings.dailyQuota();
        this.ids = ids;
        configure(settings, bundles);
    }

    private void configure(SmtpSettings settings, SslBundles bundles) {
        sender.setHost(settings.requireHost());
        sender.setPort(settings.port());
        if (!settings.username().isEmpty()) {
            sender.setUsername(settings.username());
            sender.setPassword(settings.requirePassword());
        }
        var properties = sender.getJavaMailProperties();
        switch (settings.securityOrDefault()) {
            case STARTTLS -> properties.put("mail.smtp.starttls.required", "true");
            case TLS -> properties.put("mail.smtp.ssl.enable", "true");
            case NONE -> {}
        }
        properties.put("mail.smtp.ssl.checkserveridentity", "true");
        if (!settings.sslBundle().isEmpty()) {
            var context = bundles.getBundle(settings.sslBundle()).createSslContext();
            properties.put("mail.smtp.ssl.socketFactory", context.getSocketFactory());
            properties.put("mail.smtp.socketFactory.fallback", "false");
        }
        // Otherwise the greeting would name the container, after a lookup that can take seconds.
        properties.put("mail.smtp.localhost", domain);
        properties.put("mail.from", from.address());
        // Once the email is accepted, a server that is slow to reply to QUIT must not put it in
        // doubt.
        properties.put("mail.smtp.quitwait", "false");
    }

    @Override
    public OptionalLong dailyQuota() {
        return dailyQuota == 0 ? OptionalLong.empty() : OptionalLong.of(dailyQuota);
    }

    /// Jakarta Mail's timeouts apply to each read, not to the whole dialogue. So the dialogue runs
    /// on a virtual thread, whose socket is closed if the thread is interrupted at the deadline.
    @Override
    public SendResult send(RenderedEmail email) {
        var message = new ObservedMessage(sender.getSession());
        var dialogue = new FutureTask<>(() -> transmit(email, message));
        Thread.ofVirtual().name("smtp").start(dialogue);
        try {
            return dialogue.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return unsent(email, message, e);
        } catch (TimeoutException _) {
            return noReply(
                    message,
                    "the email server did not respond within " + timeout.toMillis() + " ms");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return noReply(message, "the service was stopped");
        } finally {
            dialogue.cancel(true);
        }
    }

    private SendResult transmit(RenderedEmail email, ObservedMessage message)
            throws MessagingException {
        try {
            message.setRecipient(Message.RecipientType.TO, new InternetAddress(email.to(), true));
        } catch (AddressException e) {
            return new SendResult.Failed(email.reason("invalid address: " + e.getMessage()));
        }
        // An email that is resent gets a new id, because mailboxes drop duplicates.
        var messageId = "<" + ids.next() + "@" + domain + ">";
        message.setHeader("Message-ID", messageId);
        compose(email, message);
        try {
            sender.send(message);
        } catch (MailSendException e) {
            var failure = e.getFailedMessages().get(message);
            // Without a failure, the email was accepted, and only closing the connection failed.
            if (failure != null) {
                return unsent(email, message, failure);
            }
        }
        return new SendResult.Sent(messageId);
    }

    private void compose(RenderedEmail email, ObservedMessage message) throws MessagingException {
        message.setFrom(from.withName());
        var replyTo = from.replyTo();
        if (replyTo.isPresent()) {
            message.setReplyTo(InternetAddress.parse(replyTo.get()));
        }
        message.setSubject(email.subject(), UTF_8.name());
        for (var header : email.headers().entrySet()) {
            message.setHeader(header.getKey(), header.getValue());
        }
        var byInline = email.attachments().stream().collect(partitioningBy(Attachment::isInline));
        var texts =
                new MimeMultipart(
                        "alternative", part(email.text(), "plain"), part(email.html(), "html"));
        var related = joined("related", texts, byInline.getOrDefault(true, List.of()));
        message.setContent(joined("mixed", related, byInline.getOrDefault(false, List.of())));
    }

    /// Returns the body alone if there are no files.
    private static MimeMultipart joined(String subtype, MimeMultipart body, List<Attachment> files)
            throws MessagingException {
        if (files.isEmpty()) {
            return body;
        }
        var first = new MimeBodyPart();
        first.setContent(body);
        var all = new MimeMultipart(subtype, first);
        for (var file : files) {
            all.addBodyPart(part(file));
        }
        return all;
    }

    private static MimeBodyPart part(Attachment file) throws MessagingException {
        var part = new MimeBodyPart();
        part.setDataHandler(
                new DataHandler(new ByteArrayDataSource(file.content(), file.contentType())));
        part.setHeader("Content-Transfer-Encoding", "base64");
        part.setDisposition(file.isInline() ? Part.INLINE : Part.ATTACHMENT);
        part.setFileName(file.fileName());
        if (file.isInline()) {
            part.setContentID("<" + file.contentId() + ">");
        }
        return part;
    }

    private static MimeBodyPart part(String text, String subtype) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(text, UTF_8.name(), subtype);
        return part;
    }

    private static SendResult unsent(
            RenderedEmail email, ObservedMessage message, Exception failure) {
        return SmtpRejection.of(failure)
                .map(rejection -> rejection.result(email))
                .orElseGet(() -> noReply(message, email.reason(describe(failure))));
    }

    private static SendResult noReply(ObservedMessage message, String reason) {
        return message.cancel() ? new SendResult.Postponed(reason) : new SendResult.InDoubt(reason);
    }

    private static String describe(Exception failure) {
        var cause = NestedExceptionUtils.getMostSpecificCause(failure);
        return (cause.getClass().getSimpleName() + ": " + cause.getMessage()).strip();
    }
}
