package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.session.Sessions;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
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

    @Operation(summary = "Log in with a password, and get tokens")
    @SecurityRequirements
    @PostMapping("/login")
    TokenPair login(@Valid @RequestBody Credentials body, HttpServletRequest request) {
        return handler.login(body, ClientNetwork.of(request));
    }

    @Operation(summary = "Exchange a refresh token for new tokens")
    @SecurityRequirements
    @PostMapping("/refresh")
    TokenPair refresh(@Valid @RequestBody RefreshToken body) {
        return renewals.renew(body.refreshToken(), false);
    }

    @Operation(summary = "End the login of a refresh token")
    @SecurityRequirements
    @PostMapping("/logout")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void logout(@Valid @RequestBody RefreshToken body) {
        sessions.end(body.refreshToken());
    }

    record RefreshToken(@NotNull Secret refreshToken) {}
}
