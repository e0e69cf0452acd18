package com.winemall.orchestrator.audit;

import com.winemall.settings.InvalidSetting;
import com.winemall.starter.calls.Instances;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import jakarta.validation.constraints.NotNull;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.client.RestClient;

/// The access token for scheduled audits. It is only accepted for `/audit/**`.
@Component
class AuditToken {

    private static final SecretSetting SETTING =
            new SecretSetting("winemall.auditor.secret", "this-auditor-is-for-the-local-mall-only");

    private final Settings settings;
    private final RestClient http;

    /// @throws InvalidSetting if audits are scheduled and the secret is missing or too weak
    AuditToken(
            Settings settings,
            AuditSettings audit,
            RestClient.Builder builder,
            Environment environment) {
        if (audit.schedule().isOn()) {
            SETTING.require(settings.secret(), environment);
        }
        this.settings = settings;
        this.http = builder.build();
    }

    /// Asks user-service for a new token, as an `Authorization` header.
    ///
    /// @throws org.springframework.web.client.RestClientException if user-service gives none
    String authorization() {
        var credentials = Map.of("secret", Objects.requireNonNull(settings.secret()));
        var token =
                settings.users()
                        .ask(address ->
                                http.post()
                                        .uri(address + "/auditor/token")
                                        .contentType(MediaType.APPLICATION_JSON)
                                        .body(credentials)
                                        .retrieve()
                                        .body(Token.class));
        return "Bearer " + Objects.requireNonNull(token, "empty response").accessToken().value();
    }

    private record Token(Secret accessToken) {}

    /// @param users the addresses of user-service
    /// @param secret the same as in the settings of user-service
    @Validated
    @ConfigurationProperties("winemall.auditor")
    record Settings(@NotNull Instances users, @Nullable Secret secret) {}
}
