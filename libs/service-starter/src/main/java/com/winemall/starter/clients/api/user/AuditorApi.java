package com.winemall.starter.clients.api.user;

import com.winemall.starter.secret.Secret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal user-service API that exchanges a shared secret for the scheduled audit's access token.

public interface AuditorApi {

    @PostExchange("/auditor/token")
    Token token(@Valid @RequestBody Credentials body);

    record Credentials(@NotNull Secret secret) {}

    /// @param expiresIn the token lifetime in seconds
    record Token(Secret accessToken, String tokenType, long expiresIn) {}
}
