package com.winemall.user.login;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.UserProblem;
import com.winemall.user.account.GuestSignUp;
import com.winemall.user.account.GuestSignUpHandler;
import com.winemall.user.account.LinkSignUp;
import com.winemall.user.account.SignUpWithoutPasswordHandler;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.email.LoginLinkHandler;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Guest checkout and login links (ADR 113).
@Tag(name = "Session")
@RestController
class GuestController {

    private final GuestSignUpHandler guests;
    private final SignUpWithoutPasswordHandler signUp;
    private final LoginLinkHandler links;
    private final LoginHandler logins;
    private final SessionCookieService cookies;
    private final TransactionOperations transaction;

    GuestController(
            GuestSignUpHandler guests,
            SignUpWithoutPasswordHandler signUp,
            LoginLinkHandler links,
            LoginHandler logins,
            SessionCookieService cookies,
            TransactionOperations transaction) {
        this.guests = guests;
        this.signUp = signUp;
        this.links = links;
        this.logins = logins;
        this.cookies = cookies;
        this.transaction = transaction;
    }

    @Operation(
            summary = "Sign up as a guest",
            description =
                    """
                    Creates a guest for this browser, and logs it in. Any address is accepted, and the
                    response is the same whether or not it has an account. The address only receives
                    the emails about the guest's orders. Proof of work applies as for `POST /api/users`.
                    """)
    @PermitAll
    @ProblemCodes("403 PROOF_REQUIRED")
    @SafeToRepeat
    @PostMapping("/api/session/guest")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void signUpAsGuest(
            @Valid @RequestBody GuestSignUp body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var guest = guests.handle(body, request.getHeader(HttpHeaders.USER_AGENT));
        cookies.logIn(request, response, logins.loginOf(guest));
    }

    @Operation(
            summary = "Request a login link",
            description =
                    """
                    Returns 202 for any address. Emails a single-use `/login-link?token=` link,
                    valid for one day, unless the address has an account with a password, a login
                    provider or a staff role. Such an account gets a password reset link. After 100
                    requests from a network in a day, an address without an account gets nothing.
                    """)
    @PermitAll
    @PostMapping("/api/auth/login-links")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void requestLoginLink(@Valid @RequestBody LoginLinkRequest body) {
        links.send(
                new EmailAddress(body.email()),
                Objects.requireNonNullElse(body.locale(), Languages.DEFAULT));
    }

    @Operation(
            summary = "Log in with a link",
            description =
                    """
                    Logs the browser in, and revokes the account's other links. Claims an imported
                    account. If the address has no account, returns `SIGN_UP_REQUIRED` with its
                    `email` and keeps the link valid: repeat the request with `signUp` to create a
                    confirmed account. Returns `EMAIL_TAKEN` if another account has confirmed the
                    same mailbox.
                    """)
    @PermitAll
    @ProblemCodes({
        "400 INVALID_LINK",
        "403 ACCOUNT_BLOCKED",
        "403 PROOF_REQUIRED",
        "409 EMAIL_TAKEN",
        "422 SIGN_UP_REQUIRED"
    })
    @PostMapping("/api/session/login-link")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logInWithLink(
            @Valid @RequestBody LoginLinkToken body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var tokens =
                transaction.execute(_ ->
                        logins.loginWith(
                                "link",
                                links.redeem(body.token(), email -> signUp(email, body.signUp()))));
        cookies.logIn(request, response, tokens);
    }

    /// A new account gets its name from the link's reader, never from what a guest has typed.
    private User signUp(EmailAddress email, @Nullable LinkSignUp details) {
        if (details == null) {
            throw new ProblemException(
                    UserProblem.SIGN_UP_REQUIRED,
                    "This address has no account yet. Repeat the request with signUp",
                    Map.of("email", email.value()));
        }
        return signUp.handle(email, details);
    }

    /// A request for a login link.
    ///
    /// @param email the email address
    /// @param locale the language of the email if the address has no account
    record LoginLinkRequest(
            @NotNull @ValidEmailAddress String email, @Nullable @ShopLanguage Language locale) {}

    /// A request to log in with a link.
    ///
    /// @param token the token from the emailed link
    /// @param signUp the new account's details; ignored if the address has an account
    record LoginLinkToken(@NotNull Secret token, @Nullable @Valid LinkSignUp signUp) {}
}
