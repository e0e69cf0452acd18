package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.user.account.GuestSignUp;
import com.winemall.user.account.SignUpWithoutPasswordHandler;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.ValidEmailAddress;
import com.winemall.user.email.LoginLinkHandler;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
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

    private final SignUpWithoutPasswordHandler signUp;
    private final LoginLinkHandler links;
    private final LoginHandler logins;
    private final SessionCookieService cookies;
    private final TransactionOperations transaction;

    GuestController(
            SignUpWithoutPasswordHandler signUp,
            LoginLinkHandler links,
            LoginHandler logins,
            SessionCookieService cookies,
            TransactionOperations transaction) {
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
                    Creates an account without a password, logs the browser in and emails a login
                    link. Returns `EMAIL_TAKEN` if any account has the address, also on a retry.
                    Proof of work applies as for `POST /api/users`.
                    """)
    @PermitAll
    @ProblemCodes({"403 PROOF_REQUIRED", "409 EMAIL_TAKEN"})
    @PostMapping("/api/session/guest")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void signUpAsGuest(
            @Valid @RequestBody GuestSignUp body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var tokens =
                transaction.execute(_ -> logins.loginWith("guest sign-up", signUp.handle(body)));
        cookies.logIn(request, response, tokens);
    }

    @Operation(
            summary = "Request a login link",
            description =
                    """
                    Returns 202 for any address. Emails a single-use `/login-link?token=` link,
                    valid for one day, to a guest or an unclaimed account. Any other account gets a
                    password reset link.
                    """)
    @PermitAll
    @PostMapping("/api/auth/login-links")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void requestLoginLink(@Valid @RequestBody LoginLinkRequest body) {
        links.send(new EmailAddress(body.email()));
    }

    @Operation(
            summary = "Log in with a link",
            description =
                    """
                    Logs the browser in, confirms the email address, and revokes the account's other
                    sessions and links. Claims an imported account, or returns `EMAIL_TAKEN` if
                    another account has confirmed its mailbox.
                    """)
    @PermitAll
    @ProblemCodes({"400 INVALID_LINK", "403 ACCOUNT_BLOCKED", "409 EMAIL_TAKEN"})
    @PostMapping("/api/session/login-link")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logInWithLink(
            @Valid @RequestBody LoginLinkToken body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var tokens = transaction.execute(_ -> logins.loginWith("link", links.redeem(body.token())));
        cookies.logIn(request, response, tokens);
    }

    /// A request for a login link.
    ///
    /// @param email the email address
    record LoginLinkRequest(@NotNull @ValidEmailAddress String email) {}

    /// A request to log in with a link.
    ///
    /// @param token the token from the emailed link
    record LoginLinkToken(@NotNull Secret token) {}
}
