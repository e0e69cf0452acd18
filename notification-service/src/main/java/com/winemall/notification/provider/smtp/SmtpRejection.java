package com.winemall.notification.provider.smtp;

import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import jakarta.mail.AuthenticationFailedException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/// A reply with which a server has rejected an email, so that the email was certainly not sent.
///
/// @param code the SMTP reply code, from 400 to 599
/// @param reply the whole reply, beginning with its code
record SmtpRejection(Step step, int code, String reply) {

    /// The command that was rejected.
    enum Step {
        /// `AUTH`, `MAIL FROM` or `DATA`, which say nothing about this email in particular.
        SENDER,
        /// `RCPT TO`.
        RECIPIENT,
        /// The dot that ends the text.
        TEXT
    }

    /// The enhanced status code of RFC 3463, without its class.
    private static final Pattern STATUS =
            Pattern.compile("^\\d{3}[ -]\\d\\.(\\d{1,3}\\.\\d{1,3})\\b");

    /// The address or its domain does not exist, is malformed, has moved, or is disabled.
    private static final Set<String> NO_MAILBOX = Set.of("1.1", "1.2", "1.3", "1.6", "1.10", "2.1");

    private static final String MAILBOX_FULL = "2.2";

    /// The codes of RFC 5321 for a mailbox that does not exist, and for one that is full.
    private static final Set<Integer> NO_MAILBOX_CODES = Set.of(550, 551, 553);

    private static final int MAILBOX_FULL_CODE = 552;

    /// The shop's account has used up its quota. A recipient's full mailbox does not match.
    private static final Pattern QUOTA_USED_UP =
            Pattern.compile(
                    "submission\\S*quota|credits exceeded|message quota"
                            + "|(sending|daily|hourly|relay) (quota|limit)",
                    Pattern.CASE_INSENSITIVE);

    /// The shop may not use its sender address, or may not relay. Servers report this at any step,
    /// and some with the status of an unknown mailbox, so only the text tells.
    private static final Pattern SHOP_NOT_ALLOWED =
            Pattern.compile(
                    "sender (address|identity|verify|rejected)|envelope sender|from address"
                            + "|send ?as(denied|\\b)|unauthenticated|basic authentication"
                            + "|authentication (is )?required|rcpthosts|(to|not) relay"
                            + "|relay(ing)? (access |is )?(not|denied|prohibited)",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern REPLY_CODE = Pattern.compile("^\\d{3}\\b");

    /// Servers without enhanced status codes also reply 550 if they do not trust the shop.
    private static final Pattern ABOUT_THE_SHOP =
            Pattern.compile(
                    "relay|auth|log ?in|sender|from address|denied|block|spam|policy|limit|quota",
                    Pattern.CASE_INSENSITIVE);

    /// Returns empty if the failure is not a rejection by the server, such as a broken connection.
    static Optional<SmtpRejection> of(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SMTPAddressFailedException rejection) {
                return of(Step.RECIPIENT, rejection.getReturnCode(), rejection);
            }
            if (cause instanceof SMTPSendFailedException rejection) {
                var step = ".".equals(rejection.getCommand()) ? Step.TEXT : Step.SENDER;
                return of(step, rejection.getReturnCode(), rejection);
            }
            // SendGrid reports a used-up quota at the login.
            if (cause instanceof AuthenticationFailedException rejection) {
                return REPLY_CODE
                        .matcher(String.valueOf(rejection.getMessage()))
                        .results()
                        .findFirst()
                        .flatMap(
                                code -> of(Step.SENDER, Integer.parseInt(code.group()), rejection));
            }
        }
        return Optional.empty();
    }

    private static Optional<SmtpRejection> of(Step step, int code, Exception rejection) {
        var reply = Objects.toString(rejection.getMessage(), "").strip().replace('\n', ' ');
        return code >= 400 && code < 600
                ? Optional.of(new SmtpRejection(step, code, reply))
                : Optional.empty();
    }

    /// Many servers report a problem of the shop's account only when they get the recipient or the
    /// text. Such an email waits, as at a limit of an SES account. Otherwise every email would
    /// fail, or the address of every customer would be suppressed.
    SendResult result(RenderedEmail email) {
        var reason = email.reason(reply);
        if (QUOTA_USED_UP.matcher(reason).find()
                || (code >= 500 && SHOP_NOT_ALLOWED.matcher(reason).find())) {
            return new SendResult.Held(reason);
        }
        if (code < 500 || step == Step.SENDER) {
            return new SendResult.Postponed(reason);
        }
        if (hasNoMailbox(reason)) {
            return new SendResult.Bounced(reason);
        }
        return step == Step.TEXT || isMailboxFull()
                ? new SendResult.Failed(reason)
                : new SendResult.Postponed(reason);
    }

    /// @param reason the reply without the recipient's address, which may contain any word
    private boolean hasNoMailbox(String reason) {
        return status().map(NO_MAILBOX::contains)
                .orElseGet(() ->
                        step == Step.RECIPIENT
                                && NO_MAILBOX_CODES.contains(code)
                                && !ABOUT_THE_SHOP.matcher(reason).find());
    }

    private boolean isMailboxFull() {
        return status().map(MAILBOX_FULL::equals).orElse(code == MAILBOX_FULL_CODE);
    }

    private Optional<String> status() {
        return STATUS.matcher(reply).results().findFirst().map(found -> found.group(1));
    }
}
