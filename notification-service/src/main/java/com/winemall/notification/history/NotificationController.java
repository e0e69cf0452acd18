package com.winemall.notification.history;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.notification.email.EmailResendRepository;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.template.EmailPreviewRenderer;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import com.winemall.starter.involvement.StaffInvolvement;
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

/// Lets support staff search and resend emails, and customers list their own.
@RestController
@RequestMapping("/api/notifications")
class NotificationController {

    private static final Logger log = LoggerFactory.getLogger(NotificationController.class);

    private final EmailResendRepository resends;
    private final EmailQueryRepository queries;
    private final EmailPreviewRenderer emailPreviewRenderer;
    private final EmailSettings settings;
    private final CurrentSettings currentSettings;
    private final StaffInvolvement involvement;

    NotificationController(
            EmailResendRepository resends,
            EmailQueryRepository queries,
            EmailPreviewRenderer emailPreviewRenderer,
            EmailSettings settings,
            CurrentSettings currentSettings,
            StaffInvolvement involvement) {
        this.resends = resends;
        this.queries = queries;
        this.emailPreviewRenderer = emailPreviewRenderer;
        this.settings = settings;
        this.currentSettings = currentSettings;
        this.involvement = involvement;
    }

    /// The newest first.
    ///
    /// @param orderId the order ID to filter by
    /// @param recipient the recipient address to filter by
    /// @param customerId the customer ID to filter by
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
    PageOf<EmailSummary> list(
            @RequestParam(required = false) @Nullable UUID orderId,
            @RequestParam(required = false) @Nullable String recipient,
            @RequestParam(required = false) @Nullable UUID customerId,
            @RequestParam(required = false) @Nullable EmailStatus status,
            @Valid Paging paging) {
        var filter =
                new EmailQueryRepository.Filter(
                        orderId == null ? null : orderId.toString(),
                        recipient,
                        status,
                        customerId == null ? null : new CustomerId(customerId));
        var page = queries.list(filter, paging);
        return PageOf.of(page, paging, () -> queries.count(filter, paging));
    }

    /// The caller's own emails.
    @Operation(
            summary = "List your emails",
            description = "Returns only emails addressed to the current user.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/mine")
    PageOf<EmailSummary> listMine(Caller caller, @Valid Paging paging) {
        var filter = EmailQueryRepository.Filter.of(caller.id());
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
    EmailText text(@PathVariable UUID id) {
        var email = queries.content(new EmailId(id)).orElseThrow(() -> notFound(id));
        if (email.sentText() != null) {
            return new EmailText(email.sentText());
        }
        var language =
                email.language() == null
                        ? settings.staffLanguageIn(currentSettings.get())
                        : currentSettings.get().languageFor(Languages.closestTo(email.language()));
        return new EmailText(
                emailPreviewRenderer.read(email.kind(), email.json(), email.name(), language));
    }

    /// @param id the email ID
    @Operation(
            summary = "Resend an email",
            description =
                    """
                    Returns `WRONG_STATUS` unless the email is `SENT`, `FAILED`, `IN_DOUBT` or
                    `SUPPRESSED`, and for an expired reminder or link. Returns `EMAIL_OUTDATED` if a
                    later email supersedes it, as when a payment request is followed by a newer one
                    or its order is paid or ends.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "404 NOT_FOUND",
        "409 ADDRESS_SUPPRESSED",
        "409 EMAIL_OUTDATED",
        "409 WRONG_STATUS"
    })
    @PostMapping("/{id}/resend")
    @ResponseStatus(HttpStatus.ACCEPTED)
    EmailSummary resend(@PathVariable UUID id, Caller caller) {
        var emailId = new EmailId(id);
        if (queries.isOutdated(emailId)) {
            throw new ProblemException(
                    NotificationProblem.EMAIL_OUTDATED,
                    "A later email has replaced this one; resend that one instead");
        }
        involvement.reportAhead(queries.customerIdsOf(emailId));
        boolean due = resends.resend(emailId, caller.name());
        var email = queries.find(emailId).orElseThrow(() -> notFound(id));
        if (due) {
            log.atInfo().addKeyValue("emailId", id).log("email resend requested");
            return email;
        }
        throw queries.isSuppressed(emailId)
                ? new ProblemException(
                        NotificationProblem.ADDRESS_SUPPRESSED,
                        "Lift the suppression of its address first")
                : new ProblemException(
                        NotificationProblem.WRONG_STATUS,
                        "The email cannot be resent in status %s, or has expired"
                                .formatted(email.status()));
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(CommonProblem.NOT_FOUND, "There is no email " + id);
    }

    /// The content of an email.
    ///
    /// @param text the plain-text body, without codes or link tokens
    record EmailText(String text) {}
}
