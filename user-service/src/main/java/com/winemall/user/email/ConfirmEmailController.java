package com.winemall.user.email;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLater;
import com.winemall.user.email.EmailTokens.Purpose;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.MailAddress;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.session.Sessions;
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

/// Changes and confirms a member's e-mail address.
@Tag(name = "Member")
@RestController
@RequestMapping("/api/users")
class ConfirmEmailController {

    private final ConfirmEmailHandler confirmEmail;
    private final PasswordVerifier verifier;

    ConfirmEmailController(ConfirmEmailHandler confirmEmail, PasswordVerifier verifier) {
        this.confirmEmail = confirmEmail;
        this.verifier = verifier;
    }

    /// Sends a link to the new address, which replaces the old one once it is confirmed. If the
    /// request names the current address, its link is sent again.
    @Operation(
            summary = "Ask to change the member's e-mail address",
            description =
                    """
                    The address changes when the new one is confirmed, and the old address gets a
                    notice. A `passwordless` member whose address is not confirmed sends no
                    password. That member must instead use the first access token of a login through
                    a provider, within 10 minutes, or gets `FRESH_LOGIN_REQUIRED`.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "403 ACCOUNT_BLOCKED",
        "403 FRESH_LOGIN_REQUIRED",
        "409 EMAIL_TAKEN",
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
            confirmEmail.request(verifier.verify(caller, body.password(), request), email);
        } else if (!confirmEmail.correct(
                caller.id(), email, token.getClaimAsInstant(Sessions.PROVIDER_LOGIN_CLAIM))) {
            throw ProblemException.invalid("password", "must not be null");
        }
    }

    /// Sends the link again that confirms the member's address.
    @Operation(
            summary = "Send the confirmation link again",
            description =
                    """
                    The answer is 429 after five requests in a day, or after ten links were sent to
                    unconfirmed addresses of the same mailbox.
                    """)
    @RolesAllowed("CUSTOMER")
    @PostMapping("/me/confirmations")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void sendLinkAgain(Caller caller) {
        if (!confirmEmail.requestAgain(caller.id())) {
            throw new RetryLater(CommonProblem.TOO_MANY_REQUESTS, Purpose.CONFIRM_EMAIL.lifetime());
        }
    }

    @Operation(
            summary = "Confirm an e-mail address with the token of its link",
            description =
                    """
                    The token is in the link `/confirm?token=`, which is mailed after a sign-up or a
                    change of address. The answer is `EMAIL_TAKEN` also if another account has
                    confirmed the same mailbox, where `a+x@` counts as `a@`. Until the address is
                    confirmed, entries to sale events, coupon claims and backorders are refused with
                    `EMAIL_NOT_CONFIRMED`.
                    """)
    @PermitAll
    @ProblemCodes({"400 INVALID_LINK", "409 EMAIL_TAKEN"})
    @PostMapping("/confirmations")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void confirmEmail(@Valid @RequestBody Confirmation body) {
        confirmEmail.confirm(body.token());
    }

    record ChangeEmail(
            @NotNull @MailAddress String email,
            @Nullable @PasswordLength(min = 1) Secret password) {}

    record Confirmation(@NotNull Secret token) {}
}
