package com.winemall.notification.history;

import com.winemall.notification.NotificationProblem;
import com.winemall.notification.mail.MailId;
import com.winemall.notification.mail.MailQueryRepository;
import com.winemall.notification.mail.MailQueryRepository.MailSummary;
import com.winemall.notification.mail.MailResendRepository;
import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.mail.MailStatus;
import com.winemall.notification.template.MailPreviewRenderer;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Languages;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets support staff search and resend mails, and customers list their own.
@RestController
@RequestMapping("/api/notifications")
class NotificationController {

    private static final Logger log = LoggerFactory.getLogger(NotificationController.class);

    private final MailResendRepository resends;
    private final MailQueryRepository queries;
    private final MailPreviewRenderer texts;
    private final MailSettings settings;
    private final CurrentSettings shop;

    NotificationController(
            MailResendRepository resends,
            MailQueryRepository queries,
            MailPreviewRenderer texts,
            MailSettings settings,
            CurrentSettings shop) {
        this.resends = resends;
        this.queries = queries;
        this.texts = texts;
        this.settings = settings;
        this.shop = shop;
    }

    /// The newest first.
    ///
    /// @param orderId the order ID to filter by
    /// @param recipient the recipient address to filter by
    /// @param status the delivery status to filter by
    @Operation(
            summary = "List emails",
            description =
                    """
                    Returns emails, newest first. An email over its recipient's daily quota is
                    `WITHDRAWN`, with the reason in `lastError`. A payment request is `WITHDRAWN` if
                    its order was paid or ended before sending.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    PageOf<MailSummary> list(
            @RequestParam(required = false) @Nullable UUID orderId,
            @RequestParam(required = false) @Nullable String recipient,
            @RequestParam(required = false) @Nullable MailStatus status,
            @Valid Paging paging) {
        var filter =
                new MailQueryRepository.Filter(
                        orderId == null ? null : orderId.toString(), recipient, status, null);
        var page = queries.list(filter, paging);
        return PageOf.of(page, paging, () -> queries.count(filter, paging));
    }

    /// The caller's own mails.
    @Operation(
            summary = "List your emails",
            description = "Returns only emails addressed to the current user.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/mine")
    PageOf<MailSummary> own(Caller caller, @Valid Paging paging) {
        var filter = MailQueryRepository.Filter.of(caller.id());
        return PageOf.of(queries.list(filter, paging), paging, () -> queries.count(filter, paging));
    }

    /// @param id the email ID
    @Operation(
            summary = "Retrieve an email's text",
            description =
                    """
                    Codes and link tokens are redacted. Order emails return the text as last sent,
                    until the customer deletes their account. Other emails are re-rendered with the
                    current settings.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}/text")
    MailText text(@PathVariable UUID id) {
        var mail = queries.content(new MailId(id)).orElseThrow(() -> notFound(id));
        if (mail.sentText() != null) {
            return new MailText(mail.sentText());
        }
        var language =
                mail.language() == null
                        ? settings.staffLanguageIn(shop.get())
                        : shop.get().languageFor(Languages.closestTo(mail.language()));
        return new MailText(texts.read(mail.kind(), mail.json(), mail.name(), language));
    }

    /// The only way that a second mail is sent for one cause.
    ///
    /// @param id the email ID
    @Operation(
            summary = "Resend an email",
            description =
                    """
                    Returns `WRONG_STATUS` unless the email is `SENT`, `FAILED`, `IN_DOUBT` or
                    `SUPPRESSED`, and for a reminder past its deadline. Returns `MAIL_OUTDATED` if a
                    later email supersedes it, as when a payment request is followed by a newer one
                    or its order is paid or ends.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "404 NOT_FOUND",
        "409 ADDRESS_SUPPRESSED",
        "409 MAIL_OUTDATED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/resend")
    @ResponseStatus(HttpStatus.ACCEPTED)
    MailSummary resend(@PathVariable UUID id, Caller caller) {
        var mailId = new MailId(id);
        if (queries.isOutdated(mailId)) {
            throw new ProblemException(
                    NotificationProblem.MAIL_OUTDATED,
                    "A later email has replaced this one; resend that one instead");
        }
        boolean due = resends.resend(mailId, caller.name());
        var mail = queries.find(mailId).orElseThrow(() -> notFound(id));
        if (due) {
            log.atInfo().addKeyValue("mailId", id).log("email resend requested");
            return mail;
        }
        throw queries.isSuppressed(mailId)
                ? new ProblemException(
                        NotificationProblem.ADDRESS_SUPPRESSED,
                        "Lift the suppression of its address first")
                : new ProblemException(
                        NotificationProblem.WRONG_STATUS,
                        "The email cannot be resent in status %s, or has expired"
                                .formatted(mail.status()));
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(CommonProblem.NOT_FOUND, "There is no email " + id);
    }

    /// The content of an email.
    ///
    /// @param text the plain-text body, without codes or link tokens
    record MailText(String text) {}
}
