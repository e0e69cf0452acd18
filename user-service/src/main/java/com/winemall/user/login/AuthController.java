package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.session.SessionRepository;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Login, refresh and logout for API clients. Browsers use [SessionController].
@RestController
@RequestMapping("/api/auth")
class AuthController {

    private final TokenRefreshHandler refreshes;
    private final LoginHandler handler;
    private final SessionRepository sessions;

    AuthController(
            TokenRefreshHandler refreshes, LoginHandler handler, SessionRepository sessions) {
        this.refreshes = refreshes;
        this.handler = handler;
        this.sessions = sessions;
    }

    @Operation(
            summary = "Log in",
            description =
                    """
                    Returns a JWT access token, valid for 15 minutes, and a refresh token, valid for
                    30 days. With two-factor authentication and a correct password, a missing `code`
                    returns `CODE_REQUIRED` and an incorrect one `WRONG_TWO_FACTOR_CODE`. After 5
                    consecutive incorrect passwords, the client receives `LOGIN_LOCKED` with
                    `Retry-After`; the first lockout lasts 30 seconds.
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
    @PostMapping("/login")
    TokenPair login(@Valid @RequestBody Credentials body, HttpServletRequest request) {
        return handler.login(body, ClientNetwork.of(request));
    }

    @Operation(
            summary = "Refresh tokens",
            description =
                    """
                    Rotates the refresh token. Reusing a token returns `REFRESH_REUSED` and revokes
                    the session. An unknown or expired token returns `BAD_CREDENTIALS`. Sessions can
                    be refreshed for up to 90 days, or 12 hours for staff.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_CREDENTIALS", "401 REFRESH_REUSED"})
    @SafeToRepeat
    @PostMapping("/refresh")
    TokenPair refresh(@Valid @RequestBody RefreshToken body) {
        return refreshes.refresh(body.refreshToken(), false, null);
    }

    @Operation(
            summary = "Log out",
            description = "Revokes the refresh token's session and its access tokens.")
    @PermitAll
    @SafeToRepeat
    @PostMapping("/logout")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logout(@Valid @RequestBody RefreshToken body) {
        sessions.end(body.refreshToken());
    }

    /// A request to refresh or end a session.
    ///
    /// @param refreshToken the session's refresh token
    record RefreshToken(@NotNull Secret refreshToken) {}
}
