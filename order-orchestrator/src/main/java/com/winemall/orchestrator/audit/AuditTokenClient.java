package com.winemall.orchestrator.audit;

import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.user.AuditorApi;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.SecretSetting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The access token for audits in the background. It is only accepted for `/audit/**`.
@Component
class AuditTokenClient {

    private static final SecretSetting SETTING =
            new SecretSetting("winemall.auditor.secret", "this-auditor-is-for-the-local-mall-only");

    /// Half of a token's lifetime.
    private static final Duration REFRESH_AGE = Duration.ofMinutes(5);

    private final Clock clock;
    private final Settings settings;
    private final ServiceClientFactory clients;

    /// @throws InvalidSettingException if audits are scheduled and the secret is missing or too
    ///   weak
    AuditTokenClient(
            Clock clock,
            Settings settings,
            AuditSettings audit,
            ServiceClientFactory clients,
            Environment environment) {
        this.clock = clock;
        if (audit.schedule().isOn()) {
            SETTING.require(settings.secret(), environment);
        }
        this.settings = settings;
        this.clients = clients;
    }

    boolean isAvailable() {
        var secret = settings.secret();
        return secret != null && !secret.value().isBlank();
    }

    /// Returns the `Authorization` header for the threads of one audit, which may last longer than
    /// a token.
    ///
    /// @throws org.springframework.web.client.RestClientException if user-service issues no token;
    ///   the supplier throws it, too
    Supplier<String> refreshing() {
        return new Supplier<>() {
            private Instant issuedAt = clock.instant();
            private String header = authorization();

            @Override
            public synchronized String get() {
                if (clock.instant().isAfter(issuedAt.plus(REFRESH_AGE))) {
                    header = authorization();
                    issuedAt = clock.instant();
                }
                return header;
            }
        };
    }

    private String authorization() {
        var credentials = new AuditorApi.Credentials(Objects.requireNonNull(settings.secret()));
        var token = clients.withServiceKey(AuditorApi.class, ShopService.USERS).token(credentials);
        return "Bearer " + token.accessToken().value();
    }

    /// @param secret the secret shared with user-service

    @ConfigurationProperties("winemall.auditor")
    record Settings(@Nullable Secret secret) {}
}
