package com.winemall.notification.announcement;

import com.winemall.notification.NotificationProblem;
import com.winemall.notification.content.NoticeMail;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.Mails;
import com.winemall.notification.template.MailTexts;
import com.winemall.notification.template.RequestedLanguage;
import com.winemall.settings.ShopUrl;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.data.domain.PageRequest;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators write an announcement, and see and test its mail.
@Tag(name = "Announcement")
@RestController
@RequestMapping("/api/announcements")
class DraftController {

    private final Announcements announcements;
    private final AnnouncementContents contents;
    private final MailTexts texts;
    private final Mails mails;
    private final Idempotency idempotency;
    private final TransactionOperations transaction;
    private final IdGenerator ids;
    private final ShopUrl url;

    DraftController(
            Announcements announcements,
            AnnouncementContents contents,
            MailTexts texts,
            Mails mails,
            Idempotency idempotency,
            TransactionOperations transaction,
            IdGenerator ids,
            ShopUrl url) {
        this.announcements = announcements;
        this.contents = contents;
        this.texts = texts;
        this.mails = mails;
        this.idempotency = idempotency;
        this.transaction = transaction;
        this.ids = ids;
        this.url = url;
    }

    @Operation(
            summary = "List the announcements",
            description = "The newest announcement comes first.")
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<AnnouncementView> list(@Valid Paging paging) {
        var page = PageRequest.of(paging.page(), paging.size());
        var newest =
                paging.after() == null
                        ? announcements.findByOrderByIdDesc(page)
                        : announcements.findByIdLessThanOrderByIdDesc(paging.after(), page);
        return PageOf.of(newest, paging, announcements::count).map(Announcement::view);
    }

    @Operation(
            summary = "Get an announcement",
            description =
                    """
                    The answer has the fields of the draft, its `status`, and the numbers of its
                    mails that are `sent` and `waiting`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 NOT_FOUND")
    @GetMapping("/{id}")
    AnnouncementView one(@PathVariable UUID id) {
        return found(id).view();
    }

    @Operation(
            summary = "Write the draft of an announcement",
            description =
                    """
                    A draft needs either `eventId` or up to 6 `productIds`. The subject has up to
                    100 characters and the message up to 2,000, each in at least one language.
                    Without `groupId` it is for all customers. It goes only to those who consent to
                    advertising when their mail is sent.

                    Here and in the other calls about announcements, `NOTHING_TO_ANNOUNCE` means
                    that the sale is unknown, over or sold out, or that none of the wines can be
                    ordered from the shelf. The answer is 503 if the service of the sale or the
                    wines is down.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("409 NOTHING_TO_ANNOUNCE")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = AnnouncementView.class)))
    ResponseEntity<?> create(
            Caller caller, HttpServletRequest request, @Valid @RequestBody Draft body) {
        requireValid(body);
        return idempotency.once(
                caller,
                request,
                body,
                () -> {
                    var created =
                            announcements.saveAndFlush(
                                    new Announcement(
                                            new AnnouncementId(ids.next()), body, caller.name()));
                    return ResponseEntity.created(URI.create("/api/announcements/" + created.id()))
                            .body(created.view());
                });
    }

    @Operation(
            summary = "Replace the draft of an announcement",
            description =
                    "The body is that of `POST /api/announcements`. Only a draft can be replaced.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 ANNOUNCEMENT_NOT_DRAFT", "409 NOTHING_TO_ANNOUNCE"})
    @PutMapping("/{id}")
    AnnouncementView replace(@PathVariable UUID id, Caller caller, @Valid @RequestBody Draft body) {
        requireValid(body);
        return transaction.execute(_ -> {
            var locked = lockDraft(id);
            locked.redraft(body, caller.name());
            return announcements.saveAndFlush(locked).view();
        });
    }

    @Operation(
            summary = "Delete the draft of an announcement",
            description = "Only a draft can be deleted.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 ANNOUNCEMENT_NOT_DRAFT"})
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        transaction.executeWithoutResult(_ -> announcements.delete(lockDraft(id)));
    }

    /// Once the sending has begun, this shows the mail that the customers got.
    @Operation(
            summary = "Get the mail of an announcement",
            description = "`language` is `KO`, `EN` or any further language of the shop.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @GetMapping("/{id}/preview")
    MailTexts.MailPreview preview(
            @PathVariable UUID id,
            @RequestParam @Schema(allowableValues = {"KO", "EN"}) String language) {
        return texts.preview(content(id), RequestedLanguage.of(language));
    }

    /// The console shows this document in a frame, because its own Content-Security-Policy forbids
    /// the inline styles of mails. The sandbox allows no scripts or forms. It keeps the shop's
    /// origin, because the gateway refuses the pictures of a document whose origin is `null`.
    @Operation(
            summary = "Get the mail of an announcement as an HTML document",
            description = "`language` is `KO`, `EN` or any further language of the shop.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @GetMapping("/{id}/mail")
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.TEXT_HTML_VALUE,
                            schema = @Schema(type = "string")))
    ResponseEntity<String> mail(
            @PathVariable UUID id,
            @RequestParam @Schema(allowableValues = {"KO", "EN"}) String language) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
                .header(
                        "Content-Security-Policy",
                        "sandbox allow-same-origin; default-src 'none'; style-src 'unsafe-inline'; img-src %s; frame-ancestors 'self'"
                                .formatted(url.base()))
                .body(texts.preview(content(id), RequestedLanguage.of(language)).html());
    }

    @Operation(
            summary = "Send an announcement to one address as a test",
            description = "The mail goes only to `address`, in the given language.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @PostMapping("/{id}/tests")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void test(@PathVariable UUID id, @Valid @RequestBody NewAnnouncementTest body) {
        var content = content(id).asTest();
        var mail = mails.newId();
        mails.write(
                List.of(
                        new Mail(
                                mail,
                                id + "/test/" + mail,
                                null,
                                new Addressee.Address(
                                        body.address(), RequestedLanguage.of(body.language())),
                                content)));
    }

    private void requireValid(Draft draft) {
        draft.requireComplete();
        contents.require(draft);
    }

    private NoticeMail.Announcement content(UUID id) {
        var announcement = found(id);
        return Objects.requireNonNullElseGet(
                announcement.progress().content(), () -> contents.require(announcement.draft()));
    }

    private Announcement found(UUID id) {
        return announcements.findOneById(id).orElseThrow(() -> notFound(id));
    }

    private Announcement lockDraft(UUID id) {
        var announcement = announcements.findLockedById(id).orElseThrow(() -> notFound(id));
        if (announcement.status() != Announcement.Status.DRAFT) {
            throw new ProblemException(
                    NotificationProblem.ANNOUNCEMENT_NOT_DRAFT,
                    "An announcement in status %s cannot be changed"
                            .formatted(announcement.status()));
        }
        return announcement;
    }

    static ProblemException notFound(UUID id) {
        return new ProblemException(CommonProblem.NOT_FOUND, "There is no announcement " + id);
    }

    record NewAnnouncementTest(
            @NotBlank @Email @Size(max = 254) String address,
            @NotNull @Schema(allowableValues = {"KO", "EN"}) String language) {}
}
