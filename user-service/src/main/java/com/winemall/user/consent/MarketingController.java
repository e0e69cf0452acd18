package com.winemall.user.consent;

import com.winemall.starter.clients.api.user.Profile;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.MarketingChoice.Source;
import com.winemall.user.domain.UserRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A user's own decisions about marketing: in the account, and by the link in an email.
@RestController
class MarketingController {

    private static final String UNSUBSCRIBE = "/api/marketing/unsubscribe";
    private static final String TOKEN = "[\\w-]{1,100}";

    private final UserRepository users;
    private final MarketingConsentService consents;

    MarketingController(UserRepository users, MarketingConsentService consents) {
        this.users = users;
        this.consents = consents;
    }

    @Operation(
            summary = "Update your marketing consent",
            description =
                    """
                    Consent takes effect once the email address is confirmed. Each change is
                    confirmed by email. If age verification identified the user as a minor, opting
                    in returns `UNDER_AGE` until they pass it.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("403 UNDER_AGE")
    @PutMapping("/api/users/me/marketing")
    @Transactional
    Profile decideOnMarketing(Caller caller, @Valid @RequestBody MarketingConsentChange body) {
        var user =
                users.findLockedById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        consents.decide(user, body.agreed(), Source.ACCOUNT);
        return user.profile();
    }

    /// Only leads to a confirmation page, because virus scanners open the links in emails.
    ///
    /// @param token the token from the emailed link
    @Operation(
            summary = "Show the marketing unsubscribe page",
            description = "Redirects (303) to a confirmation page, without unsubscribing.")
    @PermitAll
    @ProblemCodes("400 INVALID_LINK")
    @GetMapping(UNSUBSCRIBE)
    @ApiResponse(responseCode = "303", content = @Content)
    ResponseEntity<Void> showUnsubscribePage(
            @RequestParam(required = false) @Nullable String token) {
        return ResponseEntity.status(HttpStatus.SEE_OTHER)
                .location(URI.create("/unsubscribe?token=" + wellFormed(token)))
                .build();
    }

    /// Email clients send this request with one click, without a login (RFC 8058). Repeating it
    /// changes nothing.
    ///
    /// @param token the token from the emailed link
    /// @throws ProblemException `INVALID_LINK`
    @Operation(
            summary = "Unsubscribe from marketing emails",
            description =
                    """
                    One-click unsubscribe (RFC 8058). It is idempotent, accepts any origin and
                    ignores the body. The link never expires, but returns `INVALID_LINK` once the
                    account is deleted.
                    """)
    @PermitAll
    @ProblemCodes("400 INVALID_LINK")
    @PostMapping(UNSUBSCRIBE)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Transactional
    void endMarketing(@RequestParam(required = false) @Nullable String token) {
        var user =
                consents.lockByUnsubscribeToken(wellFormed(token))
                        .orElseThrow(MarketingController::invalidLink);
        consents.decide(user, false, Source.LINK);
    }

    private static String wellFormed(@Nullable String token) {
        if (token == null || !token.matches(TOKEN)) {
            throw invalidLink();
        }
        return token;
    }

    private static ProblemException invalidLink() {
        return new ProblemException(
                UserProblem.INVALID_LINK,
                "Copy the whole link from the email. A deleted account gets no marketing");
    }

    /// A marketing consent update.
    ///
    /// @param agreed true to give consent, false to withdraw it
    record MarketingConsentChange(@NotNull Boolean agreed) {}
}
