package com.winemall.orchestrator.audit;

import com.winemall.settings.InvalidSetting;
import com.winemall.starter.calls.ServiceClients;
import com.winemall.starter.calls.ShopService;
import com.winemall.starter.calls.api.AuditorApi;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The access token for scheduled audits. It is only accepted for `/audit/**`.
@Component
class AuditToken {

    private static final SecretSetting SETTING =
            new SecretSetting("winemall.auditor.secret", "this-auditor-is-for-the-local-mall-only");

    private final Settings settings;
    private final ServiceClients clients;

    /// @throws InvalidSetting if audits are scheduled and the secret is missing or too weak
    AuditToken(
            Settings settings,
            AuditSettings audit,
            ServiceClients clients,
            Environment environment) {
        if (audit.schedule().isOn()) {
            SETTING.require(settings.secret(), environment);
        }
        this.settings = settings;
        this.clients = clients;
    }

    /// Asks user-service for a new token, as an `Authorization` header.
    ///
    /// @throws org.springframework.web.client.RestClientException if user-service gives none
    String authorization() {
        var credentials = new AuditorApi.Credentials(Objects.requireNonNull(settings.secret()));
        var token = clients.withServiceKey(AuditorApi.class, ShopService.USERS).token(credentials);
        return "Bearer " + token.accessToken().value();
    }

    /// @param secret the same as in the settings of user-service

    @ConfigurationProperties("winemall.auditor")
    record Settings(@Nullable Secret secret) {}
}
