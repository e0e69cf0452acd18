package com.winemall.starter.clients.api;

import com.winemall.starter.secret.Secret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// user-service issues tokens for the scheduled audit in exchange for a shared secret.

public interface AuditorApi {

    @PostExchange("/auditor/token")
    Token token(@Valid @RequestBody Credentials body);

    record Credentials(@NotNull Secret secret) {}

    /// @param expiresIn seconds until the token expires
    record Token(Secret accessToken, String tokenType, long expiresIn) {}
}
