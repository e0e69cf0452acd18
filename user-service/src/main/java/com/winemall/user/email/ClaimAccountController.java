package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Requester;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets customers whom the merchant has imported claim their accounts, by a link in an email.
@RestController
@RequestMapping("/api/auth/account-claims")
class ClaimAccountController {

    private final UserRepository users;
    private final ClaimAccountHandler handler;
    private final PasswordHasher passwords;
    private final LoginAttemptLimiter attempts;
    private final TransactionOperations transaction;

    ClaimAccountController(
            UserRepository users,
            ClaimAccountHandler handler,
            PasswordHasher passwords,
            LoginAttemptLimiter attempts,
            TransactionOperations transaction) {
        this.users = users;
        this.handler = handler;
        this.passwords = passwords;
        this.attempts = attempts;
        this.transaction = transaction;
    }

    /// The response does not reveal whether there is such an account.
    @Operation(
            summary = "Request an account claim link",
            description =
                    """
                    Send either `email` or `customerId`. Always returns 202. An unclaimed account is
                    emailed a `/claim?token=` link, valid for seven days. Limited to five links per
                    account per day.
                    """)
    @PermitAll
    @PostMapping
    @ResponseStatus(HttpStatus.ACCEPTED)
    void requestClaimLink(@Valid @RequestBody ClaimLinkRequest body) {
        transaction.executeWithoutResult(_ ->
                find(body)
                        .filter(User::isUnclaimed)
                        .ifPresent(it -> handler.sendLink(it, Requester.VISITOR)));
    }

    private Optional<User> find(ClaimLinkRequest body) {
        if (body.customerId() != null) {
            return users.findOneById(body.customerId());
        }
        if (body.email() == null) {
            throw ProblemException.invalid("email", "is required without customerId");
        }
        return users.findByEmailKey(new EmailAddress(body.email()).key());
    }

    /// Fills the form of the page. This is a POST, so that the token is not part of a URL.
    @Operation(
            summary = "Retrieve an account by claim token",
            description = "Does not consume the token.")
    @PermitAll
    @ProblemCodes("400 INVALID_LINK")
    @PostMapping("/previews")
    AccountToClaim previewClaim(@Valid @RequestBody ClaimToken body) {
        var user = handler.find(body.token());
        return new AccountToClaim(user.email(), user.name(), user.agreesToMarketing());
    }

    /// Also lifts this client's lockout, because the owner may have tried passwords before.
    @Operation(
            summary = "Claim an imported account",
            description =
                    """
                    Confirms the email address, but does not verify age. Omit `marketing` to keep
                    an imported consent. Returns `EMAIL_TAKEN` if another account has confirmed the
                    same mailbox.
                    """)
    @PermitAll
    @ProblemCodes({
        "400 INVALID_LINK",
        "400 PASSWORD_TOO_COMMON",
        "403 UNDER_AGE",
        "409 EMAIL_TAKEN"
    })
    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void claimAccount(@Valid @RequestBody AccountClaim body, HttpServletRequest request) {
        var email = handler.find(body.token()).email();
        var hash = passwords.hash(body.password());
        transaction.executeWithoutResult(_ -> {
            attempts.reset(email, ClientNetwork.of(request));
            handler.claimByLink(body.token(), body.name(), body.locale(), hash, body.marketing());
        });
    }

    /// A request for a link to claim an imported account, by either email address or customer ID.
    ///
    /// @param email the email address
    /// @param customerId the customer ID
    record ClaimLinkRequest(@Nullable @ValidEmailAddress String email, @Nullable UUID customerId) {}

    /// A request to look up an imported account by its claim token.
    ///
    /// @param token the token from the emailed link
    record ClaimToken(@NotNull Secret token) {}

    /// An imported account that can be claimed.
    ///
    /// @param email the email address
    /// @param name the imported name
    /// @param marketing whether marketing consent was imported with the account
    record AccountToClaim(String email, String name, boolean marketing) {}

    /// A request to claim an imported account.
    ///
    /// @param token the token from the emailed link
    /// @param password the new password
    /// @param name the customer's name
    /// @param locale the preferred language
    /// @param marketing whether the customer consents to marketing; omit to keep an imported
    ///   consent
    record AccountClaim(
            @NotNull Secret token,
            @NotNull @PasswordLength Secret password,
            @NotNull @PersonName String name,
            @Nullable @ShopLanguage Language locale,
            @Nullable Boolean marketing) {}
}
