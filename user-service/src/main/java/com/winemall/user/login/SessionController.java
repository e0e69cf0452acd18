package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyKey;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.user.UserProblem;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Login, refresh and logout for browsers: the tokens travel in cookies instead of the body.
@RestController
@RequestMapping(SessionCookieService.PATH)
class SessionController {

    private final TokenRefreshHandler refreshes;
    private final LoginHandler handler;
    private final SessionRepository sessions;
    private final SessionCookieService cookies;
    private final PasswordVerifier verifier;

    SessionController(
            TokenRefreshHandler refreshes,
            LoginHandler handler,
            SessionRepository sessions,
            SessionCookieService cookies,
            PasswordVerifier verifier) {
        this.refreshes = refreshes;
        this.handler = handler;
        this.sessions = sessions;
        this.cookies = cookies;
        this.verifier = verifier;
    }

    @Operation(
            summary = "Create a browser session",
            description =
                    """
                    Works like `POST /api/auth/login`, but stores the tokens in cookies. Ends the
                    browser's previous session.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_TWO_FACTOR_CODE",
        "403 ACCOUNT_BLOCKED",
        "429 LOGIN_LOCKED"
    })
    @SafeToRepeat
    @PostMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void login(
            @Valid @RequestBody Credentials body,
            HttpServletRequest request,
            HttpServletResponse response) {
        var client = cookies.client(request, body.email());
        var verified = verifier.verify(body.email(), body.password(), client);
        cookies.logIn(request, response, handler.login(verified, body.code()));
        // Each such cookie allows further guesses, and anybody can sign up with the address.
        if (!verified.user().isProvisional()) {
            cookies.rememberBrowser(request, response, body.email());
        }
    }

    /// Two tabs may refresh at once, and a response may be lost: neither ends the login. The
    /// gateway collects these requests and sends them to [TokenRefreshBatchController], which
    /// responds alike.
    @Operation(
            summary = "Refresh a browser session",
            description =
                    """
                    Works like `POST /api/auth/refresh`, but with cookies. The previous refresh
                    token has a 30-second grace period. A retry with the same random
                    `Idempotency-Key` header of 16 to 64 letters, digits or hyphens is accepted
                    until the new token is used.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_CREDENTIALS", "401 REFRESH_REUSED"})
    @SafeToRepeat
    @PostMapping("/refresh")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void refresh(HttpServletRequest request, HttpServletResponse response) {
        try {
            var token =
                    SessionCookieService.refreshToken(request)
                            .orElseThrow(SessionController::noLogin);
            var key =
                    Optional.ofNullable(request.getHeader(IdempotencyKey.HEADER)).map(Secret::new);
            cookies.set(
                    request,
                    response,
                    refreshes.refresh(new Secret(token), true, key.orElse(null)));
        } catch (ProblemException rejection) {
            SessionCookieService.clear(request, response);
            throw rejection;
        }
    }

    @Operation(
            summary = "End a browser session",
            description = "Logs out and clears the session cookies.")
    @PermitAll
    @SafeToRepeat
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logout(HttpServletRequest request, HttpServletResponse response) {
        SessionCookieService.refreshToken(request).map(Secret::new).ifPresent(sessions::end);
        SessionCookieService.clear(request, response);
    }

    private static ProblemException noLogin() {
        return new ProblemException(
                UserProblem.BAD_CREDENTIALS, "The refresh cookie is missing; log in");
    }
}
