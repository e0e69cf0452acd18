package com.winemall.notification.history;

import com.winemall.notification.content.StaffMail;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailQueryRepository;
import com.winemall.notification.mail.MailQueryRepository.MailSummary;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.template.RequestedLanguage;
import com.winemall.settings.Providers;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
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

/// The test of mails in the checklist that opens the shop. A test mail is stored, sent and retried
/// like any other mail, so it tests what customers will depend on.
@Tag(name = "Opening")
@RestController
@RequestMapping("/api/opening/mail")
class TestMailController {

    private static final Logger log = LoggerFactory.getLogger(TestMailController.class);
    private static final String CAUSE = "test-mail";

    private final MailRepository mails;
    private final MailQueryRepository queries;
    private final Providers.Mail provider;

    TestMailController(MailRepository mails, MailQueryRepository queries, Environment environment) {
        this.mails = mails;
        this.queries = queries;
        this.provider = Providers.of(environment).mail();
    }

    @Operation(
            summary = "Retrieve the email provider status",
            description =
                    """
                    `last` is the latest test email, in the format of `GET /api/notifications`.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    MailTest lastMail() {
        var newest =
                queries.list(MailQueryRepository.Filter.ofCause(CAUSE), new Paging(0, 1, null));
        var last = newest.isEmpty() ? null : newest.getFirst();
        return new MailTest(provider, last, last != null && queries.isSuppressed(last.id()));
    }

    @Operation(
            summary = "Send a test email",
            description = "Check the result with `GET /api/opening/mail`.")
    @RolesAllowed("ADMIN")
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    MailTest sendMail(Caller caller, @Valid @RequestBody NewTestMail body) {
        var id = mails.newId();
        var to = new Addressee.Address(body.address(), RequestedLanguage.of(body.language()));
        mails.write(List.of(new Mail(id, CAUSE + "/" + id, null, to, new StaffMail.TestMail())));
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("mailId", id)
                .log("test email requested");
        return lastMail();
    }

    /// A request to send a test email.
    ///
    /// @param address the recipient's email address
    /// @param language the email language: `KO`, `EN` or an additional shop language
    record NewTestMail(
            @NotBlank @Email @Size(max = 254) String address,
            @NotNull @Schema(allowableValues = {"KO", "EN"}) String language) {}

    /// The email provider and the result of the last test email.
    ///
    /// @param provider the configured email provider
    /// @param last the last test email; absent if none was requested
    /// @param bounced whether a bounce or complaint was reported for the address, which can happen
    ///   after the provider accepts the email
    record MailTest(Providers.Mail provider, @Nullable MailSummary last, boolean bounced) {}
}
