package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.session.Sessions;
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

    private final RenewLoginsHandler renewals;
    private final LoginHandler handler;
    private final Sessions sessions;

    AuthController(RenewLoginsHandler renewals, LoginHandler handler, Sessions sessions) {
        this.renewals = renewals;
        this.handler = handler;
        this.sessions = sessions;
    }

    @Operation(
            summary = "Log in with a password, and get tokens",
            description =
                    """
                    An access token is valid for 15 minutes, and a refresh token for 30 days. If the
                    password is right and the account has a second factor, a missing `code` gets
                    `CODE_REQUIRED`, and a wrong one `WRONG_SECOND_FACTOR`. After 5 wrong passwords
                    in a row, the client gets `LOGIN_LOCKED` with `Retry-After`, and has to wait 30
                    seconds the first time.
                    """)
    @PermitAll
    @ProblemCodes({
        "401 BAD_CREDENTIALS",
        "401 CODE_REQUIRED",
        "401 WRONG_SECOND_FACTOR",
        "403 ACCOUNT_BLOCKED",
        "429 LOGIN_LOCKED"
    })
    @PostMapping("/login")
    TokenPair login(@Valid @RequestBody Credentials body, HttpServletRequest request) {
        return handler.login(body, ClientNetwork.of(request));
    }

    @Operation(
            summary = "Exchange a refresh token for new tokens",
            description =
                    """
                    The answer has a new refresh token. A token that was used before gets
                    `REFRESH_REUSED`, which ends the login, and an unknown or expired one gets
                    `BAD_CREDENTIALS`. A login is renewed for at most 90 days, and that of staff for
                    12 hours.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_CREDENTIALS", "401 REFRESH_REUSED"})
    @PostMapping("/refresh")
    TokenPair refresh(@Valid @RequestBody RefreshToken body) {
        return renewals.renew(body.refreshToken(), false, null);
    }

    @Operation(
            summary = "End the login of a refresh token",
            description = "The access tokens of this login end with it.")
    @PermitAll
    @PostMapping("/logout")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logout(@Valid @RequestBody RefreshToken body) {
        sessions.end(body.refreshToken());
    }

    record RefreshToken(@NotNull Secret refreshToken) {}
}
