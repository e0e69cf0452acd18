package com.winemall.notification.announcement;

import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.template.EmailPreviewRenderer;
import com.winemall.notification.template.RequestedLanguage;
import com.winemall.settings.installation.ShopUrl;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.input.ValidEmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators see and test the email of an announcement.
@Tag(name = "Announcement")
@RestController
@RequestMapping("/api/announcements")
class PreviewController {

    private final AnnouncementRepository announcements;
    private final AnnouncementContentFactory contents;
    private final EmailPreviewRenderer emailPreviewRenderer;
    private final EmailRepository emails;
    private final ShopUrl url;

    PreviewController(
            AnnouncementRepository announcements,
            AnnouncementContentFactory contents,
            EmailPreviewRenderer emailPreviewRenderer,
            EmailRepository emails,
            ShopUrl url) {
        this.announcements = announcements;
        this.contents = contents;
        this.emailPreviewRenderer = emailPreviewRenderer;
        this.emails = emails;
        this.url = url;
    }

    /// Once the sending has begun, this shows the email that the customers got.
    ///
    /// @param id the announcement ID
    /// @param language the email language: `KO`, `EN` or an additional shop language
    @Operation(
            summary = "Preview an announcement",
            description =
                    """
                    Returns the rendered email. Once sending has started, this is the email that
                    customers received.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @GetMapping("/{id}/preview")
    EmailPreviewRenderer.EmailPreview preview(
            @PathVariable UUID id,
            @RequestParam @Schema(allowableValues = {"KO", "EN"}) String language) {
        return emailPreviewRenderer.preview(content(id), RequestedLanguage.of(language));
    }

    /// The console shows this document in a frame, because its own Content-Security-Policy forbids
    /// the inline styles of emails. The sandbox allows no scripts or forms. It keeps the shop's
    /// origin, because the gateway rejects the pictures of a document whose origin is `null`.
    ///
    /// @param id the announcement ID
    /// @param language the email language: `KO`, `EN` or an additional shop language
    @Operation(
            summary = "Preview an announcement as HTML",
            description = "Returns the rendered email as an HTML document.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @GetMapping("/{id}/email")
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.TEXT_HTML_VALUE,
                            schema = @Schema(type = "string")))
    ResponseEntity<String> email(
            @PathVariable UUID id,
            @RequestParam @Schema(allowableValues = {"KO", "EN"}) String language) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
                .header(
                        "Content-Security-Policy",
                        "sandbox allow-same-origin; default-src 'none'; style-src 'unsafe-inline'; img-src %s; frame-ancestors 'self'"
                                .formatted(url.base()))
                .body(
                        emailPreviewRenderer
                                .preview(content(id), RequestedLanguage.of(language))
                                .html());
    }

    /// @param id the announcement ID
    @Operation(
            summary = "Send a test announcement",
            description = "Sends the email only to `address`, in the given language.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 NOT_FOUND", "409 NOTHING_TO_ANNOUNCE"})
    @PostMapping("/{id}/tests")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void test(@PathVariable UUID id, @Valid @RequestBody NewAnnouncementTest body) {
        var content = content(id).asTest();
        var email = emails.newId();
        emails.enqueue(
                List.of(
                        new Email(
                                email,
                                id + "/test/" + email,
                                null,
                                new Addressee.Address(
                                        body.address(), RequestedLanguage.of(body.language())),
                                content)));
    }

    private NoticeEmail.Announcement content(UUID id) {
        var announcement =
                announcements.findOneById(id).orElseThrow(() -> DraftController.notFound(id));
        return Objects.requireNonNullElseGet(
                announcement.progress().content(), () -> contents.require(announcement.draft()));
    }

    /// A request to send a test email.
    ///
    /// @param address the recipient's email address
    /// @param language the email language: `KO`, `EN` or an additional shop language
    record NewAnnouncementTest(
            @NotNull @ValidEmailAddress String address,
            @NotNull @Schema(allowableValues = {"KO", "EN"}) String language) {}
}
