package com.winemall.user.email;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLaterException;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Changes and confirms a user's email address.
@Tag(name = "User")
@RestController
@RequestMapping("/api/users")
class ConfirmEmailController {

    private final ConfirmEmailHandler confirmEmail;
    private final PasswordVerifier verifier;
    private final LoginLinkHandler loginLinks;
    private final UserRepository users;
    private final ConfirmationLinkSender confirmationLinks;

    ConfirmEmailController(
            ConfirmEmailHandler confirmEmail,
            PasswordVerifier verifier,
            LoginLinkHandler loginLinks,
            UserRepository users,
            ConfirmationLinkSender confirmationLinks) {
        this.confirmEmail = confirmEmail;
        this.verifier = verifier;
        this.loginLinks = loginLinks;
        this.users = users;
        this.confirmationLinks = confirmationLinks;
    }

    /// Sends a link to the new address, which replaces the old one once it is confirmed. If the
    /// request names the current address, its link is sent again.
    @Operation(
            summary = "Request an email change",
            description =
                    """
                    The change takes effect when the new address is confirmed, and the old address
                    is notified. A `passwordless` user with an unconfirmed address omits the
                    password and must use the first access token of a provider login, within 10
                    minutes; otherwise the request returns `FRESH_LOGIN_REQUIRED`. The response is the
                    same if the address has an account, whose owner gets a notice instead of a link.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "403 FRESH_LOGIN_REQUIRED",
        "429 LOGIN_LOCKED"
    })
    @PostMapping("/me/email")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void changeEmail(
            Caller caller,
            @AuthenticationPrincipal Jwt token,
            @Valid @RequestBody ChangeEmail body,
            HttpServletRequest request) {
        var email = new EmailAddress(body.email());
        if (body.password() != null) {
            confirmationLinks.request(verifier.verify(caller, body.password(), request), email);
        } else if (!confirmationLinks.correct(
                caller.id(),
                email,
                token.getClaimAsInstant(SessionRepository.PROVIDER_LOGIN_CLAIM))) {
            throw ProblemException.invalid("password", "must not be null");
        }
    }

    /// Sends the link again that confirms the user's address.
    @Operation(
            summary = "Resend the confirmation email",
            description =
                    """
                    A guest gets what `POST /api/auth/login-links` sends, and always 202. For an
                    account, returns 429 after five requests in a day, or after the client has
                    requested ten links to unconfirmed addresses of the same mailbox.
                    """)
    @RolesAllowed("CUSTOMER")
    @PostMapping("/me/confirmations")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void resendConfirmation(Caller caller) {
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        var email = new EmailAddress(user.email());
        if (user.isGuest()) {
            loginLinks.send(email, user.locale());
        } else if (!user.emailConfirmed() && !confirmationLinks.request(user, email)) {
            throw new RetryLaterException(
                    CommonProblem.TOO_MANY_REQUESTS, Purpose.CONFIRM_EMAIL.lifetime());
        }
    }

    @Operation(
            summary = "Confirm an email address",
            description =
                    """
                    Takes the token from the `/confirm?token=` link emailed after sign-up or an
                    email change. Returns `LOGIN_REQUIRED` without the access token or the
                    `password` of the account that requested the link. That response has
                    `askForPassword: true` for a new address, which cannot log in yet.
                    Other unconfirmed accounts with the address become
                    guests. If the address only subscribes to the mailing list, the account inherits
                    its consent and groups. Returns `EMAIL_TAKEN` if another account has confirmed the same
                    mailbox (`a+x@` counts as `a@`). Until confirmation, sale entries, coupon claims
                    and backorders are rejected with `EMAIL_NOT_CONFIRMED`.
                    """)
    @PermitAll
    @ProblemCodes({
        "400 INVALID_LINK",
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "403 LOGIN_REQUIRED",
        "409 EMAIL_TAKEN",
        "429 LOGIN_LOCKED"
    })
    @PostMapping("/confirmations")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void confirmEmail(
            @Nullable Caller caller,
            @Valid @RequestBody Confirmation body,
            HttpServletRequest request) {
        var token = body.token();
        if (body.password() == null) {
            confirmEmail.confirm(token, caller == null ? null : caller.id());
        } else {
            confirmEmail.confirm(
                    token,
                    verifier.verify(confirmEmail.requesterOf(token), body.password(), request));
        }
    }

    /// A request to change the email address.
    ///
    /// @param email the new email address
    /// @param password the current password; omitted by a passwordless user with an unconfirmed
    ///   address
    record ChangeEmail(
            @NotNull @ValidEmailAddress String email,
            @Nullable @PasswordLength(min = 1) Secret password) {}

    /// A request to confirm an email address.
    ///
    /// @param token the token from the emailed link
    /// @param password the password of the account that requested the link, in place of its login
    record Confirmation(
            @NotNull Secret token, @Nullable @PasswordLength(min = 1) Secret password) {}
}
