package com.winemall.notification.restock;

import com.samskivert.mustache.Mustache;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.template.UnsubscribeLinkService;
import com.winemall.notification.template.UnsubscribeLinkService.Subscription;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Messages;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The unsubscribe links in restock notices, which work without a login. GET only shows a
/// confirmation page, because virus scanners open links. POST unsubscribes, and email clients can
/// send it directly (RFC 8058).
@RestController
@RequestMapping("/api/restock-subscriptions/unsubscribe")
class UnsubscribeController {

    private static final Messages TEXTS = Messages.named("restock-page");
    private static final String CONFIRMATION = "unsubscribe";
    private static final MediaType HTML = new MediaType("text", "html", StandardCharsets.UTF_8);
    private static final Mustache.Compiler PAGES =
            Mustache.compiler()
                    .withLoader(file ->
                            new InputStreamReader(
                                    UnsubscribeController.class.getResourceAsStream(
                                            "/pages/" + file),
                                    StandardCharsets.UTF_8));
    private static final String ONLY_STYLES = "default-src 'none'; style-src 'unsafe-inline'";

    private final CurrentSettings settings;
    private final UnsubscribeLinkService links;
    private final RestockNoticeService notices;
    private final RestockSubscriptionRepository subscriptions;

    UnsubscribeController(
            CurrentSettings settings,
            UnsubscribeLinkService links,
            RestockNoticeService notices,
            RestockSubscriptionRepository subscriptions) {
        this.settings = settings;
        this.links = links;
        this.notices = notices;
        this.subscriptions = subscriptions;
    }

    /// @param token the token from the emailed link
    @Operation(
            summary = "Show the back-in-stock unsubscribe page",
            description = "Returns an HTML confirmation page, without unsubscribing.")
    @PermitAll
    @ProblemCodes("400 INVALID_LINK")
    @GetMapping
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.TEXT_HTML_VALUE,
                            schema = @Schema(type = "string")))
    ResponseEntity<String> showConfirmation(
            @RequestParam(required = false) @Nullable String token) {
        return page(CONFIRMATION, read(token));
    }

    /// @param token the token from the emailed link
    @Operation(
            summary = "Unsubscribe from back-in-stock emails",
            description =
                    """
                    One-click unsubscribe (RFC 8058). It is idempotent, accepts any origin and
                    returns an HTML page. It also blocks new subscriptions to the product until the
                    customer's next `PUT`.
                    """)
    @PermitAll
    @ProblemCodes("400 INVALID_LINK")
    @PostMapping
    @ApiResponse(
            responseCode = "200",
            content =
                    @Content(
                            mediaType = MediaType.TEXT_HTML_VALUE,
                            schema = @Schema(type = "string")))
    ResponseEntity<String> unsubscribe(@RequestParam(required = false) @Nullable String token) {
        var subscription = read(token);
        boolean changed = notices.optOut(subscription.customer(), subscription.product());
        return page(changed ? "unsubscribed" : "already-unsubscribed", subscription);
    }

    private Subscription read(@Nullable String token) {
        return links.read(token)
                .orElseThrow(() ->
                        new ProblemException(
                                NotificationProblem.INVALID_LINK,
                                "Copy the whole link from the email"));
    }

    private ResponseEntity<String> page(String name, Subscription subscription) {
        var language =
                subscriptions
                        .languageOf(subscription.customer())
                        .map(settings.get()::languageFor)
                        .orElseGet(settings.get()::language);
        var branding = settings.get().branding();
        var colours = branding.palette().customProperties();
        var html =
                PAGES.loadTemplate("restock-notice.html")
                        .execute(
                                Map.of(
                                        "language",
                                        language,
                                        "title",
                                        TEXTS.get(language, name + ".title"),
                                        "text",
                                        TEXTS.get(language, name + ".text"),
                                        "needsConfirmation",
                                        name.equals(CONFIRMATION),
                                        "button",
                                        TEXTS.get(language, "button"),
                                        "toShop",
                                        TEXTS.get(language, "to-shop"),
                                        "shopName",
                                        branding.name(),
                                        "accent",
                                        Objects.requireNonNull(colours.get("--accent")),
                                        "onAccent",
                                        Objects.requireNonNull(colours.get("--on-accent"))));
        return ResponseEntity.ok()
                .contentType(HTML)
                .header("Content-Security-Policy", ONLY_STYLES)
                .body(html);
    }
}
