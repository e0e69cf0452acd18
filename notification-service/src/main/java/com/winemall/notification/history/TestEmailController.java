package com.winemall.notification.history;

import com.winemall.notification.content.StaffEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailQueryRepository.EmailSummary;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.SendingLimitCache.AccountStatus;
import com.winemall.notification.template.RequestedLanguage;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The test of emails in the checklist that opens the shop. A test email is stored, sent and
/// retried like any other email, so it tests what customers will depend on.
@Tag(name = "Opening")
@RestController
@RequestMapping("/api/opening/email")
class TestEmailController {

    private static final Logger log = LoggerFactory.getLogger(TestEmailController.class);
    private static final String CAUSE = "test-email";

    private final EmailRepository emails;
    private final EmailQueryRepository queries;
    private final SendingLimitCache limits;
    private final Providers.Email provider;

    TestEmailController(
            EmailRepository emails,
            EmailQueryRepository queries,
            SendingLimitCache limits,
            Environment environment) {
        this.emails = emails;
        this.queries = queries;
        this.limits = limits;
        this.provider = Providers.of(environment).email();
    }

    @Operation(
            summary = "Retrieve the email provider status",
            description =
                    """
                    `last` is the latest test email, in the format of `GET /api/notifications`.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    EmailTest lastEmail() {
        var newest =
                queries.list(EmailQueryRepository.Filter.ofCause(CAUSE), new Paging(0, 1, null));
        var last = newest.isEmpty() ? null : newest.getFirst();
        return new EmailTest(
                provider, limits.status(), last, last != null && queries.isSuppressed(last.id()));
    }

    @Operation(
            summary = "Send a test email",
            description = "Check the result with `GET /api/opening/email`.")
    @RolesAllowed("ADMIN")
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    EmailTest sendEmail(Caller caller, @Valid @RequestBody NewTestEmail body) {
        var id = emails.newId();
        var to = new Addressee.Address(body.address(), RequestedLanguage.of(body.language()));
        emails.enqueue(
                List.of(new Email(id, CAUSE + "/" + id, null, to, new StaffEmail.TestEmail())));
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("emailId", id)
                .log("test email requested");
        return lastEmail();
    }

    /// A request to send a test email.
    ///
    /// @param address the recipient's email address
    /// @param language the email language: `KO`, `EN` or an additional shop language
    record NewTestEmail(
            @NotNull @ValidEmailAddress String address,
            @NotNull @Schema(allowableValues = {"KO", "EN"}) String language) {}

    /// The email provider and the result of the last test email.
    ///
    /// @param provider the configured email provider
    /// @param account the state of the Amazon SES account, at most a minute old. In the `SANDBOX`,
    ///   only verified addresses get emails. Absent for other providers
    /// @param last the last test email; absent if none was requested
    /// @param bounced whether a bounce or complaint was reported for the address, which can happen
    ///   after the provider accepts the email
    record EmailTest(
            Providers.Email provider,
            @Nullable AccountStatus account,
            @Nullable EmailSummary last,
            boolean bounced) {}
}
